package org.bowline.update.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.release.ReleaseManifest;

/**
 * How much of an agent stops while a feature is replaced. The host decides it, by the names of the feature and of its
 * bundles; no release can change that.
 */
final class ImpactRules {
    private static final Set<String> WARM = Set.of("bowline-identity", "bowline-peers", "bowline-audit", "bowline-spi");
    private static final Set<String> COLD =
            Set.of("bowline-api", "bowline-group", "bowline-installer", "bowline-json", "bowline-http");
    private static final String TRANSPORT = "bowline-transport-";

    /** Beginnings of the symbolic names that all modules depend on, whatever feature brings them. */
    private static final List<String> PLATFORM =
            List.of("org.apache.", "org.ops4j.", "org.osgi.", "org.eclipse.", "com.fasterxml.");

    /** What is named like the platform, and is the library of one module alone. */
    private static final List<String> OF_ONE_MODULE = List.of("org.apache.sshd.", "org.apache.felix.healthcheck.");

    private ImpactRules() {}

    /** What depends on a module stops while that is replaced, whatever takes its place. */
    static UpdateImpact of(ReleaseManifest.Feature feature) {
        UpdateImpact greatest = feature.bundles().stream()
                .map(bundle -> ofBundle(bundle.symbolicName()))
                .reduce(ofName(feature.name()), ImpactRules::greater);
        return ofName(feature.replaces()) == UpdateImpact.WARM ? greater(greatest, UpdateImpact.WARM) : greatest;
    }

    private static UpdateImpact greater(UpdateImpact one, UpdateImpact other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** The bundle that is named like the platform, and alone makes that feature cold. */
    static Optional<String> foreign(ReleaseManifest.Feature feature) {
        return feature.bundles().stream()
                .map(ReleaseManifest.BundleFile::symbolicName)
                .filter(name -> ofName(feature.name()) != UpdateImpact.COLD && isPlatform(name))
                .findFirst();
    }

    private static boolean isPlatform(String symbolicName) {
        return PLATFORM.stream().anyMatch(symbolicName::startsWith)
                && OF_ONE_MODULE.stream().noneMatch(symbolicName::startsWith);
    }

    private static UpdateImpact ofBundle(String symbolicName) {
        if (isPlatform(symbolicName)) {
            return UpdateImpact.COLD;
        }
        return symbolicName.startsWith("org.bowline.")
                ? ofName(symbolicName.substring("org.".length()).replace('.', '-'))
                : UpdateImpact.HOT;
    }

    /** The grade of the feature of that name, whatever is in it. */
    static UpdateImpact ofName(String feature) {
        if (COLD.contains(feature)) {
            return UpdateImpact.COLD;
        }
        return WARM.contains(feature) || feature.startsWith(TRANSPORT) ? UpdateImpact.WARM : UpdateImpact.HOT;
    }
}
