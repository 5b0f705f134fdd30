package org.bowline.base.installer;

import java.util.Properties;
import java.util.Set;

/**
 * The last known good set of features, which the installer restores on a rollback.
 *
 * @param agentVersion the agent version that the set belongs to; a different version starts with a new set
 * @param bundles the OSGi bundles that are active when the agent is healthy
 * @param repositories the additional feature repositories that provide these features
 */
public record FallbackSet(
        String agentVersion, FeatureVersions features, FeatureVersions bundles, Set<String> repositories) {
    public FallbackSet {
        repositories = Set.copyOf(repositories);
    }

    public void write(Properties file) {
        file.setProperty("kept", features.toString());
        file.setProperty("kept.product", agentVersion);
        file.setProperty("kept.bundles", bundles.toString());
        file.setProperty("kept.repositories", SpaceSeparatedList.format(repositories));
    }

    public static FallbackSet read(Properties file) {
        return new FallbackSet(
                file.getProperty("kept.product", ""),
                FeatureVersions.parse(file.getProperty("kept", "")),
                FeatureVersions.parse(file.getProperty("kept.bundles", "")),
                SpaceSeparatedList.parse(file.getProperty("kept.repositories", "")));
    }
}
