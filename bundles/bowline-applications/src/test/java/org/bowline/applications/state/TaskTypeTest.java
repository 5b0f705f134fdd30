package org.bowline.applications.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.request;

import org.bowline.api.Actor;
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

    private static Step<Task> step(Phase phase) {
        Task task = new Task(SHOP, request(Action.UPGRADE, 1), phase);
        return new TaskType(new MemoryAudit(HOST)).step(Run.of("app-1", "shop", Actor.SYSTEM, HOST, task));
    }
}
