package org.bowline.installer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.base.installer.FeatureVersions;

/**
 * The state of the OSGi bundles and their components at one moment.
 *
 * @param bundles all bundles, whatever their state
 * @param components of each module and of each bundle asked for, as {@code bundle/component}
 */
record ComponentSnapshot(List<BundleStatus> bundles, Map<String, ComponentStatus> components) {
    static final String STOPPING = "stopping";

    /** The state of a bundle; {@code state} is for people. */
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

    /** A bundle that is stopping. */
    Optional<BundleStatus> stopping() {
        return bundles.stream().filter(each -> each.state().equals(STOPPING)).findAny();
    }

    /** The first of those that is not even installed. */
    Optional<String> firstWithout(FeatureVersions wanted) {
        return wanted.versions().keySet().stream()
                .filter(name -> named(name).isEmpty())
                .findFirst();
    }

    ComponentBaseline before() {
        Set<String> satisfied = new HashSet<>(components.keySet());
        satisfied.removeIf(name -> !components.get(name).satisfied());
        return new ComponentBaseline(components.keySet(), satisfied);
    }

    /** The active bundles, of the modules and of those names. */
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
