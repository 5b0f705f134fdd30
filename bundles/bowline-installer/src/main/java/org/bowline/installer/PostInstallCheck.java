package org.bowline.installer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.installer.FeatureVersions;

/** Whether the modules are those that were ordered, and work as they did before. */
record PostInstallCheck(FeatureVersions bundles, ComponentBaseline before) {

    /** What is wrong; empty if all is well. */
    Optional<String> problem(ComponentSnapshot look) {
        return bundleProblem(look).or(() -> failure(look)).or(() -> unsatisfied(look));
    }

    /** Whether each bundle is active in its version, and in no other one besides. */
    Optional<String> bundleProblem(ComponentSnapshot look) {
        for (Map.Entry<String, String> wanted : bundles.versions().entrySet()) {
            List<ComponentSnapshot.BundleStatus> found = look.named(wanted.getKey());
            if (found.isEmpty()) {
                return Optional.of(wanted.getKey() + " " + wanted.getValue() + " is not installed");
            }
            if (found.size() > 1) {
                return Optional.of("%s is installed %d times: %s"
                        .formatted(
                                wanted.getKey(),
                                found.size(),
                                found.stream()
                                        .map(ComponentSnapshot.BundleStatus::version)
                                        .toList()));
            }
            ComponentSnapshot.BundleStatus one = found.get(0);
            if (!one.version().equals(wanted.getValue())) {
                return Optional.of(
                        "%s is there in version %s, not %s".formatted(one.name(), one.version(), wanted.getValue()));
            }
            if (!one.active()) {
                return Optional.of("%s %s is %s, not active".formatted(one.name(), one.version(), one.state()));
            }
        }
        return Optional.empty();
    }

    /** A failed activation is named first: what waits for a failed component is only its consequence. */
    private Optional<String> failure(ComponentSnapshot look) {
        return look.components().entrySet().stream()
                .filter(each -> each.getValue().failed() && matters(each.getKey()))
                .min(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + " failed: " + each.getValue().failure());
    }

    private Optional<String> unsatisfied(ComponentSnapshot look) {
        return look.components().entrySet().stream()
                .filter(each ->
                        !each.getValue().satisfied() && before.satisfied().contains(each.getKey()))
                .min(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + " lacks what it needs");
    }

    /** A component that did not work before the order does not count against it. */
    private boolean matters(String component) {
        return !before.known().contains(component) || before.satisfied().contains(component);
    }

    /** Whether a component failed, which does not heal by waiting. */
    boolean hopeless(ComponentSnapshot look) {
        return failure(look).isPresent();
    }
}
