package org.bowline.site.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bowline.site.targets.Comparison;
import org.junit.jupiter.api.Test;

class BaselineTest {
    private static final Baseline APPLIED = Baseline.of(change(Map.of(), Map.of("replicas", "2")));

    private static Comparison change(Map<String, String> current, Map<String, String> desired) {
        return new Comparison(current, desired, Map.of("theme", "light"), true, false, List.of(), "");
    }

    @Test
    void whatAnEarlierPackageOrADefaultHasSetIsNoLocalChange() {
        Comparison upgrade =
                change(Map.of("replicas", "2", "theme", "light"), Map.of("replicas", "3", "theme", "dark"));

        assertThat(APPLIED.localChanges(upgrade)).isEmpty();
    }

    @Test
    void aValueThatWasChangedAddedOrRemovedAtTheSiteIsALocalChange() {
        Map<String, String> desired = Map.of("replicas", "2");

        assertThat(APPLIED.localChanges(change(Map.of("replicas", "5"), desired)))
                .containsExactly("replicas is 5, and becomes 2");
        assertThat(APPLIED.localChanges(change(Map.of("replicas", "2", "port", "81"), desired)))
                .containsExactly("port is 81, and becomes not set");
        assertThat(APPLIED.localChanges(change(Map.of(), desired))).hasSize(1);
    }

    @Test
    void aLocalChangeThatThePackageAdoptsIsNotOverwritten() {
        assertThat(APPLIED.localChanges(change(Map.of("replicas", "5"), Map.of("replicas", "5"))))
                .isEmpty();
    }

    @Test
    void aStepObjectsToALocalChangeThatWasMadeAfterThePlan() {
        Comparison planned = change(Map.of("replicas", "5"), Map.of("replicas", "2"));
        PlannedStep step = new PlannedStep(
                "a", "", List.of(), List.of(), PlannedStep.hashOf(APPLIED.localChanges(planned)), true, false);

        assertThat(step.objection(planned, APPLIED)).isEmpty();
        assertThat(step.objection(change(Map.of("replicas", "6"), planned.desired()), APPLIED))
                .isPresent();
    }
}
