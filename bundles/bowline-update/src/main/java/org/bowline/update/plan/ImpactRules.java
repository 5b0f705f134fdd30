package org.bowline.update.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.release.ReleaseManifest;

/**
 * Determines how much of the agent stops while a feature is replaced. The impact is derived from the names of the
 * feature and its OSGi bundles, so a release cannot override it.
 */
final class ImpactRules {
    private static final Set<String> WARM = Set.of("bowline-identity", "bowline-peers", "bowline-audit", "bowline-spi");
    private static final Set<String> COLD =
            Set.of("bowline-api", "bowline-group", "bowline-installer", "bowline-json", "bowline-http");
    private static final String TRANSPORT = "bowline-transport-";

    /** Symbolic name prefixes of the platform's OSGi bundles, which all modules depend on. */
    private static final List<String> PLATFORM =
            List.of("org.apache.", "org.ops4j.", "org.osgi.", "org.eclipse.", "com.fasterxml.", "tools.jackson.");

    /** Prefixes of libraries that match {@link #PLATFORM} but are used by only one module. */
    private static final List<String> MODULE_LIBRARIES = List.of("org.apache.sshd.", "org.apache.felix.healthcheck.");

    private ImpactRules() {}

    /** Returns the impact of installing a feature, including the impact of removing the feature that it replaces. */
    static UpdateImpact of(ReleaseManifest.Feature feature) {
        UpdateImpact greatest = feature.bundles().stream()
                .map(bundle -> ofBundle(bundle.symbolicName()))
                .reduce(ofName(feature.name()), ImpactRules::max);
        return ofName(feature.replaces()) == UpdateImpact.WARM ? max(greatest, UpdateImpact.WARM) : greatest;
    }

    private static UpdateImpact max(UpdateImpact one, UpdateImpact other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /**
     * Returns the platform OSGi bundle that forces a cold update of the feature. Returns empty if there is none, or if
     * the feature's name already forces a cold update.
     */
    static Optional<String> foreign(ReleaseManifest.Feature feature) {
        return feature.bundles().stream()
                .map(ReleaseManifest.BundleFile::symbolicName)
                .filter(name -> ofName(feature.name()) != UpdateImpact.COLD && isPlatform(name))
                .findFirst();
    }

    private static boolean isPlatform(String symbolicName) {
        return PLATFORM.stream().anyMatch(symbolicName::startsWith)
                && MODULE_LIBRARIES.stream().noneMatch(symbolicName::startsWith);
    }

    private static UpdateImpact ofBundle(String symbolicName) {
        if (isPlatform(symbolicName)) {
            return UpdateImpact.COLD;
        }
        return symbolicName.startsWith("org.bowline.")
                ? ofName(symbolicName.substring("org.".length()).replace('.', '-'))
                : UpdateImpact.HOT;
    }

    /** Returns the impact implied by the feature name, regardless of the feature's contents. */
    static UpdateImpact ofName(String feature) {
        if (COLD.contains(feature)) {
            return UpdateImpact.COLD;
        }
        return WARM.contains(feature) || feature.startsWith(TRANSPORT) ? UpdateImpact.WARM : UpdateImpact.HOT;
    }
}
