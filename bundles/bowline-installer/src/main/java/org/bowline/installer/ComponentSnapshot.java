package org.bowline.installer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.base.installer.FeatureVersions;

/**
 * A snapshot of the OSGi bundles and their components.
 *
 * @param bundles all OSGi bundles, in any state
 * @param components the components of all modules and of the requested OSGi bundles, by {@code bundle/component}
 */
record ComponentSnapshot(List<BundleStatus> bundles, Map<String, ComponentStatus> components) {
    static final String STOPPING = "stopping";

    /** The status of an OSGi bundle; {@code state} is human-readable. */
    record BundleStatus(String name, String version, boolean active, String state) {}

    /** The state of a component; {@code failure} is empty unless its activation failed. */
    record ComponentStatus(boolean satisfied, String failure) {
        boolean failed() {
            return !failure.isEmpty();
        }
    }

    ComponentSnapshot {
        bundles = List.copyOf(bundles);
        components = Map.copyOf(components);
    }

    List<BundleStatus> named(String name) {
        return bundles.stream().filter(each -> each.name().equals(name)).toList();
    }

    /** Returns any OSGi bundle that is stopping. */
    Optional<BundleStatus> stopping() {
        return bundles.stream().filter(each -> each.state().equals(STOPPING)).findAny();
    }

    /** Returns the name of the first of the given OSGi bundles that is not installed. */
    Optional<String> firstMissing(FeatureVersions desired) {
        return desired.versions().keySet().stream()
                .filter(name -> named(name).isEmpty())
                .findFirst();
    }

    ComponentBaseline before() {
        Set<String> satisfied = new HashSet<>(components.keySet());
        satisfied.removeIf(name -> !Objects.requireNonNull(components.get(name)).satisfied());
        return new ComponentBaseline(components.keySet(), satisfied);
    }

    /** Returns the versions of the active modules and of the active OSGi bundles with the given names. */
    FeatureVersions active(Set<String> names) {
        Map<String, String> active = new TreeMap<>();
        for (BundleStatus bundle : bundles) {
            if (bundle.active() && (bundle.name().startsWith("org.bowline.") || names.contains(bundle.name()))) {
                active.put(bundle.name(), bundle.version());
            }
        }
        return new FeatureVersions(active);
    }
}
