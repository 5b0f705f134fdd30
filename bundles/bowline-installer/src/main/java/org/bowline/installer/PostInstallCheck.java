package org.bowline.installer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.installer.FeatureVersions;

/** Checks that the requested modules are installed and that previously working components still work. */
record PostInstallCheck(FeatureVersions bundles, ComponentBaseline before) {

    /** Returns the first problem found, or empty if there is none. */
    Optional<String> problem(ComponentSnapshot snapshot) {
        return bundleProblem(snapshot).or(() -> failure(snapshot)).or(() -> unsatisfied(snapshot));
    }

    /** Checks that the expected version of each OSGi bundle is active and that no other version is installed. */
    Optional<String> bundleProblem(ComponentSnapshot snapshot) {
        for (Map.Entry<String, String> expected : bundles.versions().entrySet()) {
            List<ComponentSnapshot.BundleStatus> found = snapshot.named(expected.getKey());
            if (found.isEmpty()) {
                return Optional.of(expected.getKey() + " " + expected.getValue() + " is not installed");
            }
            if (found.size() > 1) {
                return Optional.of("%s is installed %d times: %s"
                        .formatted(
                                expected.getKey(),
                                found.size(),
                                found.stream()
                                        .map(ComponentSnapshot.BundleStatus::version)
                                        .toList()));
            }
            ComponentSnapshot.BundleStatus one = found.get(0);
            if (!one.version().equals(expected.getValue())) {
                return Optional.of(
                        "%s is at version %s instead of %s".formatted(one.name(), one.version(), expected.getValue()));
            }
            if (!one.active()) {
                return Optional.of("%s %s is %s".formatted(one.name(), one.version(), one.state()));
            }
        }
        return Optional.empty();
    }

    /** Reports a failed activation. This is checked first, because unsatisfied components are often just a symptom. */
    private Optional<String> failure(ComponentSnapshot snapshot) {
        return snapshot.components().entrySet().stream()
                .filter(each -> each.getValue().failed() && isRelevant(each.getKey()))
                .min(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + " failed: " + each.getValue().failure());
    }

    private Optional<String> unsatisfied(ComponentSnapshot snapshot) {
        return snapshot.components().entrySet().stream()
                .filter(each ->
                        !each.getValue().satisfied() && before.satisfied().contains(each.getKey()))
                .min(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + " has unsatisfied dependencies");
    }

    /** Returns false for a component that was already unsatisfied before the installation. */
    private boolean isRelevant(String component) {
        return !before.known().contains(component) || before.satisfied().contains(component);
    }

    /** Returns whether a component has failed, in which case waiting does not help. */
    boolean permanentFailure(ComponentSnapshot snapshot) {
        return failure(snapshot).isPresent();
    }
}
