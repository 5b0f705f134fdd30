package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the canary protects the other hosts from a faulty release. */
class CanaryTest {
    private static final Duration CANARY = Duration.ofSeconds(22);

    @TempDir
    Path base;

    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node canary;
    private Fleet.Node other;

    @BeforeEach
    void threeHosts() throws Exception {
        fleet = new Fleet(base, CANARY);
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3");
        leader = all.get(0);
        canary = all.get(1);
        other = all.get(2);
        soon(() -> assertThat(leader.view().hosts())
                .allMatch(host -> host.upToDate().isPresent()));
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    @Test
    void otherHostsStartAfterTheCanaryPeriod() throws Exception {
        order();
        awaitLane(canary, HostRollout.State.DONE);
        assertThat(other.installer.orders()).isEmpty();

        awaitCompletion();
    }

    @Test
    void aHostIsDoneSinceItFinishedEvenBeforeTheLeaderHasRecordedThat() throws Exception {
        canary.installer.sleep(true);
        order();
        awaitLane(canary, HostRollout.State.INSTALLING);
        Instant staged = leader.lane(canary).since();

        leader.stop();
        canary.installer.sleep(false);

        soon(() -> assertThat(other.lane(canary).state()).isEqualTo(HostRollout.State.DONE));
        Instant finished = other.lane(canary).since();
        assertThat(finished).isAfter(staged);
        assertThat(other.lane(canary).since()).isEqualTo(finished);
    }

    @Test
    void noOtherHostStartsWhileTheCanaryRollsBack() throws Exception {
        canary.installer.watch(true);
        order();
        awaitLane(canary, HostRollout.State.DONE);

        CountDownLatch back = new CountDownLatch(1);
        canary.installer.returnsAfter(back);
        canary.installer.fail("org.bowline.content 0.1.1 is not started");
        awaitLane(canary, HostRollout.State.INSTALLING);
        fleet.skip(CANARY.multipliedBy(2));
        back.countDown();

        leader.awaitRollout(State.ENDED);
        assertThat(leader.rollout().reason().orElse("")).contains("is not started");
        assertThat(other.installer.orders()).isEmpty();
    }

    @Test
    void aRollbackIsReportedOnlyWhenThePreviousFeaturesAreRestored() throws Exception {
        canary.installer.watch(true);
        order();
        awaitLane(canary, HostRollout.State.DONE);

        String reason = "a module is stuck while starting or stopping";
        canary.installer.restartClean(reason, "bowline-audit/0.0.9");

        awaitLane(canary, HostRollout.State.INSTALLING);
        leader.assertRollout(State.RUNNING);

        canary.installer.finishRollback(reason);

        leader.awaitRollout(State.ENDED);
        assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.RETURNED);
        assertThat(other.installer.orders()).isEmpty();
    }

    @Test
    void aReleaseThatMakesTheCanaryUnreachableIsNotInstalledElsewhere() throws Exception {
        canary.installer.sleep(true);
        order();
        awaitLane(canary, HostRollout.State.INSTALLING);

        awaitUnreachable(canary);
        assertThat(leader.lane(other).state()).isEqualTo(HostRollout.State.WAITING);
        fleet.skip(Duration.ofMinutes(4));

        leader.awaitRollout(State.STOPPED);
        assertThat(leader.rollout().reason()).contains("edge-2 has been unreachable since it started installing");
        assertThat(other.installer.orders()).isEmpty();

        canary.installer.sleep(false);
        leader.updates().resume(ADMIN);
        awaitCompletion();
    }

    @Test
    void aSuccessReportIsIgnoredIfTheCanaryBecomesUnreachable() throws Exception {
        order();
        awaitLane(canary, HostRollout.State.DONE);

        awaitUnreachable(canary);
        assertThat(other.installer.orders()).isEmpty();

        fleet.board.reachable(canary.identity.id(), true);
        awaitLane(canary, HostRollout.State.DONE);
        awaitCompletion();
    }

    @Test
    void filesLeftByAFaultyReleaseDoNotBlockTheNextOne() throws Exception {
        canary.installer.gate("activation failed");
        order(release("0.1.1", 2).file("repository/notes", "bad"));
        leader.awaitRollout(State.ENDED);

        canary.installer.gate("");
        order(release("0.1.2", 3).file("repository/notes", "rebuilt"));

        awaitCompletion();
    }

    private static ReleaseBuilder release(String version, long sequence) {
        return new ReleaseBuilder(version, sequence).module("bowline-content", "0.1.1");
    }

    private void order() throws Exception {
        order(release("0.1.1", 2));
    }

    private void order(ReleaseBuilder release) throws Exception {
        leader.updates().start(fleet.share(release), 0, ADMIN);
    }

    /** Keeps advancing the clock, because the test may see the canary finish before the leader does. */
    private void awaitCompletion() {
        soon(() -> {
            fleet.skip(CANARY);
            leader.assertRollout(State.DONE);
        });
    }

    /** Advances the clock until the leader marks the host as unreachable. */
    private void awaitUnreachable(Fleet.Node host) {
        fleet.whileTimePasses(() -> {
            fleet.board.reachable(host.identity.id(), false);
            assertThat(leader.lane(host).state()).isEqualTo(HostRollout.State.AWAY);
        });
    }

    private void awaitLane(Fleet.Node host, HostRollout.State state) {
        soon(() -> assertThat(leader.lane(host).state()).isEqualTo(state));
    }
}
