package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Plan;
import org.bowline.backup.RestoreState.Phase;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host "restored" is a follower whose leader is lost. */
class SiteRestoreTest {
    private static final String OLD_IP = "192.0.2.1";
    private static final String NEW_IP = "198.51.100.1";
    private static final ManualBackup BACKUP = new ManualBackup(Instant.parse("2027-01-03T12:00:00Z"));

    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final List<ClusterChange> changes = new ArrayList<>();
    private boolean addressInUse;

    @AutoClose
    private Machine lost;

    @AutoClose
    private Machine restored;

    private MemoryGroup group;
    private Path volumes;
    private RestoreSteps steps;

    @BeforeEach
    void loseTheLeader(@TempDir Path folder) throws Exception {
        MemoryGroup.World world = new MemoryGroup.World();
        LoopbackNetwork network = new LoopbackNetwork();
        lost = new Machine("lost", folder, network, world);
        restored = new Machine("restored", folder, network, world);
        group = restored.group;
        Cluster.Node node = new Cluster.Node(
                lost.identity.id(), 1, NodeRole.CONTROL_PLANE, true, Cluster.Stage.JOINED, "", 0, "lost", 1, false);
        lost.group.commit(Commit.of(
                Actor.SYSTEM, new Change.Admit(group.view().members().get(0)), cluster(List.of(node), OLD_IP)));
        group.follow(lost.group.invitation(restored.identity.id()));
        group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        restored.write("data/volumes/rows", "rows");
        volumes = restored.host.data().resolve("volumes");
        Presence presence = new MemoryPresence(board, restored.identity.id(), "boot");
        steps = new RestoreSteps(restored.host.data(), group, presence, pairing(), clusters());
    }

    @Test
    void aNodeThatWasBeingEvacuatedIsRemovedWithoutItsVolumes() throws IOException {
        stage();
        runUntil(steps, run -> run.state().phase() == Phase.REMOVING_HOSTS);
        Cluster.Node node = new Cluster.Node(
                lost.identity.id(), 1, NodeRole.WORKER, false, Cluster.Stage.LEAVING, "", 0, "lost", 1, true);
        group.commit(Commit.of(Actor.SYSTEM, cluster(List.of(node), OLD_IP)));

        runUntil(steps, run -> group.view().hasSingleMember());
        steps.perform(restored.restores().all().get(0), new StepAttempt() {
            private int checks;

            @Override
            public void check() {
                assertThat(++checks).as("checks while waiting").isLessThan(10);
            }
        });

        assertThat(changes).containsExactly(new ClusterChange.Remove(lost.identity.id()));
    }

    @Test
    void theSecretIsDiscardedAndANodeIsUnlinkedBeforeTheClusterIsNeeded() throws IOException {
        restored.write("data/cluster/edge.secret", "old");
        stage();

        runUntil(steps, run -> group.view().hasSingleMember());

        assertThat(changes).isEmpty();
        assertThat(restored.host.data().resolve(Clusters.DISCARD_SECRET))
                .content()
                .contains("edge.secret\n");
    }

    @Test
    void theKeysCanBeKept() throws IOException {
        RestoreState state = RestoreState.initial(OLD_IP, OLD_IP, List.of(), null);

        SiteRestoreLog.stage(restored.host.data(), restored.identity.id(), state, true, Actor.SYSTEM);

        assertThat(restored.host.data().resolve(Clusters.DISCARD_SECRET)).doesNotExist();
    }

    @Test
    void eachChangeIsMadeOnceAlthoughEveryStepIsInterrupted() throws IOException {
        stage();
        AtomicFiles.deleteTree(volumes);

        runUntil(new InterruptedSteps<>(steps, 2), Run::finished);

        assertThat(group.view().generation()).isEqualTo(2);
        assertThat(group.view().hasSingleMember()).isTrue();
        assertThat(changes)
                .containsExactly(
                        new ClusterChange.Remove(lost.identity.id()),
                        new ClusterChange.Configure(Map.of(RestoreSteps.VIRTUAL_IP, NEW_IP)));
        assertThat(restored.restores().operations())
                .extracting(Operation::status)
                .containsExactly(Operation.Status.COMPLETED);
        assertThat(restored.restores().problems()).isEmpty();
    }

    @Test
    void theRestoreIsAnOutageUntilTheVolumesAreImported() throws IOException {
        stage();
        runUntil(steps, run -> run.state().phase() == Phase.IMPORTING);
        SiteRestoreLog log = restored.restores();

        try (OperationRunner<RestoreState> runner = new OperationRunner<>(log, steps)) {
            runner.start();
            await().during(Duration.ofMillis(500))
                    .until(() -> log.problems().stream().anyMatch(SiteCheck.Finding::outage));
            Files.delete(volumes.resolve("rows"));
            await().until(() -> log.problems().isEmpty());
        }
    }

    @Test
    void theRestoredSiteListsTheManualBackupThatItCameFrom() throws IOException {
        stage();

        runUntil(steps, run -> run.state().phase() == Phase.IMPORTING);

        assertThat(ManualBackup.lastTime(group)).contains(BACKUP.time());
    }

    @Test
    void aSurvivingHostIsNeverOverwritten() throws IOException {
        stage();
        new MemoryPresence(board, lost.identity.id(), "boot").publish("up", new byte[] {1});

        runUntil(new InterruptedSteps<>(steps, 1), Run::finished);

        assertThat(group.view().id()).isEqualTo(lost.group.view().id());
        assertThat(volumes).doesNotExist();
        assertThat(restored.restores().operations())
                .extracting(Operation::status)
                .containsExactly(Operation.Status.FAILED);
    }

    @Test
    void aHostThatHasLinkedAgainIsNotRemoved() throws IOException {
        stage();
        runUntil(steps, run -> run.state().phase() == Phase.REMOVING_HOSTS);
        group.commit(Commit.of(
                Actor.SYSTEM,
                new Change.Admit(group.view().member(lost.identity.id()).orElseThrow())));

        runUntil(steps, run -> run.state().phase() == Phase.IMPORTING);

        assertThat(group.view().members()).hasSize(2);
    }

    @Test
    void aRefusedAddressIsReportedUntilTheOperatorSetsAnother() throws IOException {
        stage();
        addressInUse = true;
        runUntil(steps, run -> run.progress().attempts() == 3);
        assertThat(restored.restores().problems().get(0).reason().detail()).contains(NEW_IP + " is in use");

        group.commit(Commit.of(Actor.SYSTEM, cluster(List.of(), "203.0.113.1")));

        runUntil(steps, run -> run.state().phase() == Phase.IMPORTING);
    }

    @Test
    void aDamagedRecordIsReported() throws IOException {
        restored.write("data/" + SiteRestoreLog.FILE, "{");

        assertThat(restored.restores().problems()).singleElement().matches(SiteCheck.Finding::outage);
    }

    @Test
    void retentionContinuesAfterATakeover(@TempDir Path disk) throws IOException {
        backUp(lost, disk);
        group.takeOver(Actor.SYSTEM);

        String second = backUp(restored, disk);

        assertThat(disk.toFile().list()).containsExactly(second);
    }

    @Test
    void aRestoredSiteNeverDeletesTheBackupsOfTheOriginal(@TempDir Path disk) throws IOException {
        String original = backUp(lost, disk);
        stage();
        group.takeOver(Actor.SYSTEM);

        backUp(restored, disk);
        String newest = backUp(restored, disk);

        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(original, newest);
    }

    @Test
    void anotherHostOfARestoredSiteNeverDeletesTheBackupsOfTheOriginal(@TempDir Path disk) throws IOException {
        String original = backUp(lost, disk);
        stage();
        runUntil(steps, run -> run.state().phase() == Phase.IMPORTING);
        Files.delete(restored.host.data().resolve(SiteRestoreLog.FILE)); // other hosts have only the group's state

        String newest = backUp(restored, disk);

        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(original, newest);
    }

    private static String backUp(Machine machine, Path disk) throws IOException {
        BackupSeries series = BackupSeries.currentOrNew(machine.group, machine.restores());
        return new BackupDirectory(disk, series.id())
                .add(1, false, out -> out.write(1), in -> List.of())
                .name();
    }

    private void stage() throws IOException {
        RestoreState state = RestoreState.initial(OLD_IP, NEW_IP, List.of("volumes"), BACKUP);
        SiteRestoreLog.stage(restored.host.data(), restored.identity.id(), state, false, Actor.SYSTEM);
    }

    /** Reads the record from the disk for each attempt, as if the agent restarted. */
    private void runUntil(StepAction<RestoreState> action, Predicate<Run<RestoreState>> reached) throws IOException {
        for (int attempt = 0; !reached.test(restored.restores().all().get(0)); attempt++) {
            assertThat(attempt).as("attempts").isLessThan(30);
            new OperationRunner<>(restored.restores(), action).attempt(SiteRestoreLog.SUBJECT);
        }
    }

    private Change cluster(List<Cluster.Node> nodes, String virtualIp) {
        Cluster cluster = new Cluster(
                "id",
                "site",
                new Cluster.Provider("kubernetes", null, "Kubernetes", Map.of()),
                lost.identity.id(),
                Cluster.Phase.RUNNING,
                "",
                Instant.EPOCH,
                nodes,
                UpgradeProgress.NONE,
                Map.of(RestoreSteps.VIRTUAL_IP, virtualIp));
        return group.slice(Cluster.SLICE, Cluster.class).put(Cluster.KEY, cluster);
    }

    private Pairing pairing() {
        return TestServices.proxy(Pairing.class, (self, method, arguments) -> {
            switch (method.getName()) {
                case "plan" -> {
                    return Plan.titled("Take over").build();
                }
                case "takeOver" -> group.takeOver(Actor.SYSTEM);
                case "forget" -> group.commit(Commit.of(Actor.SYSTEM, new Change.Expel((HostId) arguments[0], 0)));
                default -> throw new UnsupportedOperationException(method.getName());
            }
            return null;
        });
    }

    private Clusters clusters() {
        return TestServices.proxy(Clusters.class, (self, method, arguments) -> {
            boolean configures = arguments[0] instanceof ClusterChange.Configure;
            if (configures && addressInUse) {
                throw new RefusedException(Refusal.REQUEST_INVALID, NEW_IP + " is in use");
            }
            changes.add((ClusterChange) arguments[0]);
            group.commit(Commit.of(Actor.SYSTEM, cluster(List.of(), configures ? NEW_IP : OLD_IP)));
            return null;
        });
    }
}
