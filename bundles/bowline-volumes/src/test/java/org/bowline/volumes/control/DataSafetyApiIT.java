package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.NodelessDatabase.CLAIM;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.api.Actor;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.testkit.safety.ActionSchedule;
import org.bowline.testkit.safety.SafetyRun;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;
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
        return ActionSchedule.selected("1:MOVE,ETCD_RESTORE,RESET,ERASE_REPLACED,QUORUM_RECOVERY+RESTORE 1-5x6");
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

    @Test
    void etcdCannotGoBackWhileARunningHostCannotFenceItsReplacedVolume(@TempDir Path directory) throws IOException {
        try (NodelessSite site = new NodelessSite(SERVER, directory)) {
            NodelessTarget target = new NodelessTarget(site);
            eventually(target::repair);
            eventually(() -> target.write(1));
            NodelessHost host = site.database.writers().get(0);
            String volume = host.get(ClusterReader.class)
                    .recorded()
                    .all()
                    .get(0)
                    .source()
                    .volume();
            Map<String, String> etcdSnapshot = SERVER.saveObjects();
            site.killAgent(host);
            NodelessHost leader = site.leader();
            assertThat(plans(leader)).allMatch(plan -> plan.refused().isEmpty());

            Replacement reset = Replacement.of(Job.Type.RESET, CLAIM, "", "");
            leader.get(Replacements.class).start(reset, Approval.ANY, new Actor("anna", "rest"));
            List<Plan> duringReset = plans(leader);
            eventually(() -> assertThat(leader.get(Jobs.class).unfinished()).isEmpty());
            assertThat(site.database.writers()).hasSize(1).doesNotContain(host);
            assertThat(host.volumes.link(volume)).exists();
            assertThat(plans(leader))
                    .isEqualTo(duringReset)
                    .allSatisfy(plan -> assertThat(plan.refused()).hasValueSatisfying(reason -> {
                        assertThat(reason.is(SnapshotRefusals.NOT_FENCED)).isTrue();
                        assertThat(reason.detail()).contains(host.name, CLAIM);
                    }));

            site.powerOff(List.of(host));
            assertThat(plans(leader)).allSatisfy(plan -> {
                assertThat(plan.refused()).isEmpty();
                assertThat(plan.warnings()).singleElement().asString().contains(host.name, CLAIM);
            });

            target.write(2);
            site.restoreEtcd(etcdSnapshot);
            eventually(() -> target.write(3));

            site.start(List.of(host));
            eventually(() -> assertThat(leader.get(ClusterReader.class).retiredOn(host.id))
                    .contains(volume));
            assertThat(host.volumes.link(volume)).doesNotExist();
            assertThat(target.read()).containsExactlyInAnyOrder(2L, 3L);
            site.killAgent(host);
            assertThat(plans(leader)).allMatch(plan -> plan.refused().isEmpty());
        }
    }

    private static List<Plan> plans(NodelessHost leader) throws IOException {
        NodeEvacuation storage = leader.get(NodeEvacuation.class);
        return List.of(storage.planRestore(Instant.EPOCH), storage.planRecovery());
    }

    private static void eventually(ThrowingRunnable check) {
        await().pollInSameThread()
                .atMost(Duration.ofSeconds(90))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(check);
    }
}
