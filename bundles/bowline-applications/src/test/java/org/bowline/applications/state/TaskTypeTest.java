package org.bowline.applications.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.request;

import java.time.Duration;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.model.Action;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;
import org.bowline.testkit.MemoryAudit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskTypeTest {
    @ParameterizedTest
    @CsvSource({
        "SNAPSHOT, REVERT, true",
        "STOP, REVERT, true",
        "RESTORE, REVERT, true",
        "APPLY, REVERT, true",
        "VERIFY, REVERT, true",
        "REVERT, RECORD, false",
        "UNINSTALL, RECORD, false",
        "ERASE, RECORD, false"
    })
    void everyFailureIsRevertedOrRecorded(Phase phase, Phase afterFailure, boolean cancellable) {
        Step<Task> step = step(phase);

        assertThat(step.undo()).extracting(Task::phase).isEqualTo(afterFailure);
        assertThat(step.cancelling() != null).isEqualTo(cancellable);
    }

    @Test
    void recordingTheResultIsNeverGivenUp() {
        assertThat(Phase.values()).filteredOn(phase -> step(phase).mandatory()).containsExactly(Phase.RECORD);
    }

    @Test
    void aStepOutlastsHelmAndTheCopyingOfData() {
        Request withData = request(Action.ROLLBACK, 2, "snapshot-1");
        Duration day = Duration.ofDays(1);

        for (Phase phase : List.of(Phase.APPLY, Phase.REVERT, Phase.UNINSTALL)) {
            assertThat(step(phase).deadline())
                    .isGreaterThan(Helm.limit(withData.timeout()))
                    .isLessThan(day);
        }
        for (Phase phase : List.of(Phase.SNAPSHOT, Phase.RESTORE, Phase.REVERT, Phase.ERASE)) {
            assertThat(step(new Task(SHOP, withData, phase)).deadline()).isGreaterThanOrEqualTo(day);
        }
    }

    private static Step<Task> step(Phase phase) {
        return step(new Task(SHOP, request(Action.UPGRADE, 1), phase));
    }

    private static Step<Task> step(Task task) {
        return new TaskType(new MemoryAudit(HOST)).step(Run.of("app-1", "shop", Actor.SYSTEM, HOST, task));
    }
}
