package org.bowline.update.plan;

import java.util.List;
import java.util.Objects;
import org.bowline.api.content.Digest;

/**
 * A feature that should be installed in addition to those that ship with the agent.
 *
 * @param feature the feature name
 * @param version the feature version
 * @param replaces the names of the features that it replaces
 * @param release the digest of the release that contains it
 */
public record ExtraFeature(String feature, String version, List<String> replaces, Digest release) {
    public ExtraFeature {
        replaces = List.copyOf(replaces);
        Objects.requireNonNull(feature);
        Objects.requireNonNull(version);
        Objects.requireNonNull(release);
    }
}
