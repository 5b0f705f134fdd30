package org.bowline.update.plan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.ReleaseManifest;

/** Computes the features that a host should have, and how a release changes them. */
public final class FeatureSets {
    private FeatureSets() {}

    /** Returns the version of each feature that a host with the given agent should have, keyed by name. */
    public static SortedMap<String, String> full(InstalledAgent agent, List<ExtraFeature> parts) {
        SortedMap<String, String> full = new TreeMap<>(agent.features());
        List<ExtraFeature> beyond = stillNeeded(agent, parts);
        for (ExtraFeature part : beyond) {
            full.keySet().removeAll(part.replaces());
        }
        for (ExtraFeature part : beyond) {
            full.put(part.feature(), part.version());
        }
        return full;
    }

    /**
     * Returns the extra features that are still needed. A feature is omitted if the agent already includes the same or
     * a later version of it.
     */
    public static List<ExtraFeature> stillNeeded(InstalledAgent agent, List<ExtraFeature> parts) {
        return parts.stream()
                .filter(part -> !agent.supersedes(part.feature(), part.version()))
                .toList();
    }

    /** Returns the extra features after the release has been added. */
    public static List<ExtraFeature> with(List<ExtraFeature> before, ReleaseManifest release, Digest digest) {
        List<ExtraFeature> after = new ArrayList<>(before);
        for (ReleaseManifest.Feature feature : release.features()) {
            Set<String> replaces = new LinkedHashSet<>();
            for (ExtraFeature part : List.copyOf(after)) {
                boolean given = part.feature().equals(feature.replaces());
                if (given || part.feature().equals(feature.name())) {
                    after.remove(part);
                    replaces.addAll(part.replaces());
                }
            }
            if (!feature.replaces().isEmpty()) {
                replaces.add(feature.replaces());
            }
            replaces.remove(feature.name());
            after.add(new ExtraFeature(feature.name(), feature.version(), List.copyOf(replaces), digest));
        }
        return List.copyOf(after);
    }

    /**
     * Returns the changes that a release makes on a host with the given agent and features.
     *
     * @param now the versions of the installed features, by name
     */
    public static List<ReleaseView.Part> parts(ReleaseManifest release, InstalledAgent agent, Map<String, String> now) {
        List<ReleaseView.Part> parts = new ArrayList<>();
        if (release.containsAgent()) {
            parts.add(agent(agent.version(), release.product()));
        }
        release.features().stream()
                .map(feature -> new ReleaseView.Part(
                        feature.name(),
                        feature.version(),
                        Optional.of(feature.replaces()).filter(replaced -> !replaced.isEmpty()),
                        Optional.ofNullable(now.get(feature.name())),
                        ImpactRules.of(feature)))
                .forEach(parts::add);
        return List.copyOf(parts);
    }

    /** Returns the plan entry for replacing the whole agent. */
    public static ReleaseView.Part agent(String now, String then) {
        return new ReleaseView.Part(
                ReleaseManifest.AGENT_FEATURE, then, Optional.empty(), Optional.of(now), UpdateImpact.COLD);
    }

    /** Returns the differences between two complete feature sets as plan entries. */
    public static List<ReleaseView.Part> between(Map<String, String> now, Map<String, String> then) {
        Set<String> names = new TreeSet<>(now.keySet());
        names.addAll(then.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(now.get(name), then.get(name)))
                .map(name -> new ReleaseView.Part(
                        name,
                        then.getOrDefault(name, ""),
                        Optional.empty(),
                        Optional.ofNullable(now.get(name)),
                        ImpactRules.ofName(name)))
                .toList();
    }

    /**
     * Checks that a release can be added to the given features while the agent is running.
     *
     * @param known returns the manifest of an installed release, if this host has it
     * @throws RefusedException {@code RELEASE_UNFIT}
     */
    public static void requireCompatible(
            InstalledAgent agent,
            List<ExtraFeature> parts,
            ReleaseManifest release,
            Function<Digest, Optional<ReleaseManifest>> known)
            throws RefusedException {
        Map<String, String> now = full(agent, parts);
        requireAllowed(release, List.of());
        requireOtherVersions(parts, release, known);
        if (!release.containsAgent()) {
            requireNotSuperseded(agent, release);
        }
        for (ReleaseManifest.Feature feature : release.features()) {
            String replaced = feature.replaces();
            if (!replaced.isEmpty() && !now.containsKey(replaced) && !now.containsKey(feature.name())) {
                throw incompatible(feature.name() + " replaces " + replaced + ", which is not installed on this host");
            }
            for (ExtraFeature part : parts) {
                boolean isReplacement = part.replaces().contains(feature.name());
                if (isReplacement
                        && !replaced.equals(part.feature())
                        && release.feature(part.feature()).isEmpty()) {
                    throw incompatible("%2$s was replaced by %1$s, so the release must declare that it replaces %1$s"
                            .formatted(part.feature(), feature.name()));
                }
            }
        }
    }

    /**
     * Refuses a release whose jars have changed without a version change. Hosts compare only names and versions, so
     * they would skip those jars.
     */
    private static void requireOtherVersions(
            List<ExtraFeature> parts, ReleaseManifest release, Function<Digest, Optional<ReleaseManifest>> known)
            throws RefusedException {
        for (ExtraFeature part : parts) {
            Set<String> previous =
                    known.apply(part.release()).map(old -> jars(old, part)).orElse(Set.of());
            Set<String> next = jars(release, part);
            if (!previous.isEmpty() && !next.isEmpty() && !previous.equals(next)) {
                throw incompatible("The site already has %s %s with different contents; increase its Bundle-Version"
                        .formatted(part.feature(), part.version()));
            }
        }
    }

    /** Returns the hashes of the feature's jars, or an empty set if the release does not contain the feature. */
    private static Set<String> jars(ReleaseManifest release, ExtraFeature part) {
        Set<String> paths = release.feature(part.feature()).stream()
                .filter(feature -> feature.version().equals(part.version()))
                .flatMap(feature -> feature.bundles().stream())
                .map(ReleaseManifest.BundleFile::path)
                .collect(Collectors.toSet());
        return release.files().stream()
                .filter(file -> paths.contains(file.path()))
                .map(ReleaseManifest.Entry::sha256)
                .collect(Collectors.toSet());
    }

    /** Refuses a feature that is older than the version built into the agent, since it would never be used. */
    private static void requireNotSuperseded(InstalledAgent agent, ReleaseManifest release) throws RefusedException {
        for (ReleaseManifest.Feature feature : release.features()) {
            String own = agent.features().get(feature.name());
            if (own != null && InstalledAgent.newer(own, feature.version())) {
                throw new RefusedException(
                        Refusal.RELEASE_OLDER,
                        "The release contains %s %s, but the agent already includes version %s"
                                .formatted(feature.name(), feature.version(), own));
            }
        }
    }

    /**
     * Refuses changes that are never allowed in a running agent.
     *
     * @param alsoReplaced the features to be replaced in addition to those that the release declares
     * @throws RefusedException {@code RELEASE_UNFIT}
     */
    public static void requireAllowed(ReleaseManifest release, List<String> alsoReplaced) throws RefusedException {
        Set<String> replacedFeatures = new LinkedHashSet<>(alsoReplaced);
        for (ReleaseManifest.Feature feature : release.features()) {
            if (!release.containsAgent() && ImpactRules.of(feature) == UpdateImpact.COLD) {
                throw requiresAgentUpdate(feature);
            }
            replacedFeatures.add(feature.replaces());
        }
        for (String replaced : replacedFeatures) {
            if (ImpactRules.ofName(replaced) == UpdateImpact.COLD) {
                throw incompatible(replaced + " cannot be replaced by another feature");
            }
        }
    }

    private static RefusedException requiresAgentUpdate(ReleaseManifest.Feature feature) {
        return incompatible(ImpactRules.foreign(feature)
                .map(bundle -> ("%s contains the OSGi bundle %s, which is treated as part of the platform;"
                                + " embed that library in your module instead")
                        .formatted(feature.name(), bundle))
                .orElse(feature.name() + " can be updated only by a release of the whole agent"));
    }

    /**
     * Returns the refusal for an installed feature that can no longer be verified.
     *
     * @param release the title of the release that contains the feature
     * @param reason why the release is not trusted
     */
    public static RefusedException distrusted(ExtraFeature part, String release, String reason) {
        return new RefusedException(
                Refusal.PUBLISHER_UNKNOWN,
                "Roll out %s again from a trusted publisher, because release %s is no longer trusted: %s"
                        .formatted(part.feature(), release, reason));
    }

    private static RefusedException incompatible(String detail) {
        return new RefusedException(Refusal.RELEASE_UNFIT, detail);
    }

    /** Returns the highest impact of the given changes, or {@code HOT} if there are none. */
    public static UpdateImpact highestImpact(List<ReleaseView.Part> parts) {
        return parts.stream()
                .map(ReleaseView.Part::grade)
                .max(Comparator.naturalOrder())
                .orElse(UpdateImpact.HOT);
    }

    /** Returns an order-independent identifier for a set of features. */
    public static String hash(List<ExtraFeature> parts) {
        String all = parts.stream()
                .map(part -> part.feature() + "/" + part.version() + "@" + part.release())
                .sorted()
                .collect(Collectors.joining(" "));
        return Sha256.hex(all.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}
