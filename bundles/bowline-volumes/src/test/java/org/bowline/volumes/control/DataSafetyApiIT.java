package org.bowline.volumes.control;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.testkit.safety.ActionSchedule;
import org.bowline.testkit.safety.SafetyAction;
import org.bowline.testkit.safety.SafetyRun;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs schedules of faults and operations against the controllers, without nodes; see {@code docs/data-safety.md}. */
class DataSafetyApiIT {

    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer(
            "persistentvolume-binder-controller",
            "persistentvolumeclaim-protection-controller",
            "persistentvolume-protection-controller");

    /** The first schedule has the sequences that have lost data in the past. */
    static List<ActionSchedule> schedules() {
        return ActionSchedule.selected(
                "1:MOVE,ETCD_RESTORE,RESET,ERASE_REPLACED,QUORUM_RECOVERY+RESTORE 1-5x6", SafetyAction.WITHOUT_NODES);
    }

    @ParameterizedTest
    @MethodSource("schedules")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noDataIsLostSilently(ActionSchedule schedule, @TempDir Path directory) throws IOException {
        try (NodelessSite site = new NodelessSite(SERVER, directory)) {
            new SafetyRun(
                            new NodelessTarget(site),
                            schedule,
                            Duration.ofMillis(40),
                            Duration.ofSeconds(Integer.getInteger("safety.patience", 90)),
                            System.out::println)
                    .run();
        }
    }
}
