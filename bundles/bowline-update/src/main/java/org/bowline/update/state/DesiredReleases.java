package org.bowline.update.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.update.plan.ExtraFeature;
import org.jspecify.annotations.Nullable;

/**
 * The releases that every host in the group should have, stored under {@link #KEY}.
 *
 * @param parts the features to install in addition to those of the agent
 * @param product the desired agent version; empty if each host keeps its current version
 * @param release the release that contains that agent; null if each host runs the agent that its operator unpacked
 */
public record DesiredReleases(
        List<ExtraFeature> parts, String product, @Nullable Digest release) {
    public static final String KEY = "wanted";

    /** The empty set: each host keeps its own agent, with no extra features. */
    public static final DesiredReleases NOTHING = new DesiredReleases(List.of(), "", null);

    public DesiredReleases {
        parts = List.copyOf(parts);
    }

    /** Returns the desired agent version, or empty if there is none. */
    public Optional<String> agent() {
        return Optional.of(product).filter(version -> !version.isEmpty());
    }

    /** Returns the release that contains the desired agent. */
    public Optional<Digest> agentRelease() {
        return Optional.ofNullable(release);
    }

    /** Returns the digests of all releases in this set. */
    public Stream<Digest> releases() {
        return Stream.concat(parts.stream().map(ExtraFeature::release), agentRelease().stream());
    }

    /** Returns a human-readable description. */
    public String text() {
        List<String> all = new ArrayList<>();
        agent().ifPresent(version -> all.add("Agent " + version));
        parts.forEach(part -> all.add(part.feature() + " " + part.version()));
        return all.isEmpty() ? "The agent's built-in modules" : String.join(", ", all);
    }

    /** Returns a copy with the same agent and the given features. */
    public DesiredReleases with(List<ExtraFeature> others) {
        return new DesiredReleases(others, product, release);
    }

    /** Returns whether both sets use the same agent, so that switching between them needs no agent restart. */
    public boolean sameAgent(DesiredReleases other) {
        return agent().equals(other.agent()) && agentRelease().equals(other.agentRelease());
    }
}
