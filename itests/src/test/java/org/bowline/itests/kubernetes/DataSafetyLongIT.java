package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.testkit.safety.ActionSchedule;
import org.bowline.testkit.safety.SafetyAction;
import org.bowline.testkit.safety.SafetyRun;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each schedule of faults and operations on a new site with real Kubernetes; see {@code docs/data-safety.md}. */
class DataSafetyLongIT {
    /**
     * The removal of a node repeats a failed move only after ten minutes. A rotation waits five minutes in each step
     * for a broken node.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("safety.patience", 1200));

    static List<ActionSchedule> schedules() {
        return ActionSchedule.selected("1-10x15", SafetyAction.ALL);
    }

    @ParameterizedTest
    @MethodSource("schedules")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noDataIsLostSilently(ActionSchedule schedule, @TempDir Path files) throws IOException {
        Releases releases = new Releases(TestAgents.home(), files);
        try (KubernetesSite site = TestAgents.kubernetesSite(
                SiteOperator.NODES,
                agent -> releases.trust(agent.base()),
                agent -> agent.withTimer("canary", Duration.ofSeconds(1)).withTimer("watch", Duration.ofSeconds(2)))) {
            try {
                new SafetyRun(
                                new GuestbookTarget(site, releases),
                                schedule,
                                Duration.ofSeconds(1),
                                PATIENCE,
                                System.out::println)
                        .run();
            } catch (AssertionError e) {
                System.out.println(e.getMessage() + site.diagnostics());
                throw e;
            }
        }
    }
}
