package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the first host of a rollout keeps what is bad from all others. */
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
    void othersBeginOnceItHasDoneWellForLong() throws Exception {
        order();
        awaitLane(canary, HostRollout.State.DONE);
        assertThat(other.installer.orders()).isEmpty();

        awaitTheEnd();
    }

    @Test
    void whileItGoesBackNobodyElseBegins() throws Exception {
        canary.installer.watch(true);
        order();
        awaitLane(canary, HostRollout.State.DONE);

        CountDownLatch back = new CountDownLatch(1);
        canary.installer.returnsAfter(back);
        canary.installer.fail("org.bowline.content 0.1.1 is not started");
        awaitLane(canary, HostRollout.State.INSTALLING);
        fleet.skip(CANARY.multipliedBy(2));
        back.countDown();

        soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.ENDED));
        assertThat(leader.rollout().reason().orElse("")).contains("is not started");
        assertThat(other.installer.orders()).isEmpty();
    }

    @Test
    void itHasGoneBackOnceItHasAllThatItHadBefore() throws Exception {
        canary.installer.watch(true);
        order();
        awaitLane(canary, HostRollout.State.DONE);

        String why = "a module hangs in its start or its stop";
        canary.installer.startAnew(why, "bowline-audit/0.0.9");

        awaitLane(canary, HostRollout.State.INSTALLING);
        assertThat(leader.rollout().state()).isEqualTo(State.RUNNING);

        canary.installer.comeHome(why);

        soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.ENDED));
        assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.RETURNED);
        assertThat(other.installer.orders()).isEmpty();
    }

    @Test
    void whatItTookAwayWithItIsTriedNowhereElse() throws Exception {
        canary.installer.sleep(true);
        order();
        awaitLane(canary, HostRollout.State.INSTALLING);

        awaitSilence(canary);
        assertThat(leader.lane(other).state()).isEqualTo(HostRollout.State.WAITING);
        fleet.skip(Duration.ofMinutes(4));

        soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.STOPPED));
        assertThat(leader.rollout().reason()).contains("edge-2 has not been heard of since it began");
        assertThat(other.installer.orders()).isEmpty();

        canary.installer.sleep(false);
        leader.updates().resume(ADMIN);
        awaitTheEnd();
    }

    @Test
    void whereItFallsSilentAfterwardsItsWordCountsNoMore() throws Exception {
        order();
        awaitLane(canary, HostRollout.State.DONE);

        awaitSilence(canary);
        assertThat(other.installer.orders()).isEmpty();

        fleet.board.reachable(canary.identity.id(), true);
        awaitLane(canary, HostRollout.State.DONE);
        awaitTheEnd();
    }

    @Test
    void whatABadReleaseLeftThereIsNotInTheWayOfTheNext() throws Exception {
        canary.installer.gate(order -> "it throws");
        order(release("0.1.1", 2).file("repository/notes", "bad"));
        soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.ENDED));

        canary.installer.gate(order -> "");
        order(release("0.1.2", 3).file("repository/notes", "built anew"));

        awaitTheEnd();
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

    /** The leader may see the canary done a little later than we do. */
    private void awaitTheEnd() {
        soon(() -> {
            fleet.skip(CANARY);
            assertThat(leader.rollout().state()).isEqualTo(State.DONE);
        });
    }

    /** Time passes until the leader finds that a host cannot be reached. */
    private void awaitSilence(Fleet.Node host) {
        fleet.inTime(() -> {
            fleet.board.reachable(host.identity.id(), false);
            assertThat(leader.lane(host).state()).isEqualTo(HostRollout.State.AWAY);
        });
    }

    private void awaitLane(Fleet.Node host, HostRollout.State state) {
        soon(() -> assertThat(leader.lane(host).state()).isEqualTo(state));
    }
}
