package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.BUILT_IN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.Refusal;
import org.bowline.api.plan.Approval;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rolling back a faulty release after later rollouts have been requested. */
class EarlierRollbackTest {
    @TempDir
    Path base;

    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node follower;

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2");
        leader = group.get(0);
        follower = group.get(1);
        fleet.awaitUpToDate(leader);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private static ReleaseBuilder next(String version, int sequence) {
        return new ReleaseBuilder(version, sequence).module("bowline-content", version);
    }

    /** Starts a rollout and waits until it reaches the given state. */
    private void roll(ReleaseBuilder builder, State state) throws Exception {
        leader.updates().start(fleet.share(builder), 0, ADMIN);
        leader.awaitRollout(state);
    }

    private void assertRollsBackFirstRelease() throws Exception {
        assertThat(leader.updates().planRollBack().title()).isEqualTo("Roll back bowline 0.1.1");
        leader.updates().rollBack(Approval.ANY, ADMIN);
        leader.awaitRollout(State.DONE);
        assertThat(List.of(leader, follower))
                .allMatch(node -> node.installer.features().equals(BUILT_IN));
        assertThat(leader.view().history())
                .anyMatch(line ->
                        line.title().equals("bowline 0.1.1") && line.outcome().equals("Rolled back"));
    }

    @Test
    void aRepeatedRollbackDoesNotUndoAnotherRollout() throws Exception {
        roll(next("0.1.1", 2), State.DONE);
        roll(next("0.1.2", 3), State.DONE);
        Approval approval = Approval.of(leader.updates().planRollBack());
        leader.updates().rollBack(approval, ADMIN);
        leader.awaitRollout(State.DONE);

        refused(Refusal.PLAN_CHANGED, () -> leader.updates().rollBack(approval, ADMIN));

        assertThat(leader.view().wanted()).containsEntry("bowline-content", "0.1.1");
    }

    @Test
    void eachRollbackGoesOneStepFurtherBack() throws Exception {
        roll(next("0.1.1", 2), State.DONE);
        roll(next("0.1.2", 3), State.DONE);
        roll(next("0.1.3", 4), State.DONE);
        assertRollsBackTo("0.1.2");
        roll(next("0.1.4", 5), State.DONE);

        assertRollsBackTo("0.1.2");
        assertRollsBackTo("0.1.1");
        assertRollsBackFirstRelease();
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().rollBack(Approval.ANY, ADMIN));
    }

    @Test
    void aCancelledRollbackCanBeRequestedAgain() throws Exception {
        roll(next("0.1.1", 2), State.DONE);
        follower.installer.sleep(true);
        leader.updates().cancel(leader.updates().rollBack(Approval.ANY, ADMIN), ADMIN);
        follower.installer.sleep(false);
        leader.awaitRollout(State.DONE);
        assertThat(leader.installer.features()).isEqualTo(CONTENT_NEXT);

        assertRollsBackFirstRelease();
    }

    private void assertRollsBackTo(String version) throws Exception {
        leader.updates().rollBack(Approval.ANY, ADMIN);
        leader.awaitRollout(State.DONE);
        assertThat(follower.installer.features()).contains("bowline-content/" + version);
    }

    @Test
    void aCompletedRolloutCanBeRolledBackAfterTheNextOneFailed() throws Exception {
        roll(next("0.1.1", 2), State.DONE);
        follower.installer.gate("bowline-content/0.1.2", "activation failed");
        roll(next("0.1.2", 3), State.ENDED);

        assertRollsBackFirstRelease();
    }

    @Test
    void aCompletedRolloutCanBeRolledBackAfterTheNextOneWasRolledBackMidway() throws Exception {
        roll(next("0.1.1", 2), State.DONE);
        leader.installer.gate("bowline-content/0.1.2", "activation failed");
        roll(next("0.1.2", 3), State.STOPPED);
        leader.updates().rollBack(Approval.ANY, ADMIN);
        leader.awaitRollout(State.DONE);

        assertRollsBackFirstRelease();
    }

    @Test
    void aPausedRolloutThatCannotBeRolledBackCanBeSuperseded() throws Exception {
        follower.installer.sleep(true);
        leader.updates().start(fleet.share(next("0.1.1", 2).noWayBack()), 0, ADMIN);
        soon(() -> assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.INSTALLING));
        ReleaseBuilder fixed = next("0.1.2", 3);
        refused(Refusal.ROLLOUT_UNDER_WAY, () -> leader.updates().start(fleet.share(fixed), 0, ADMIN));

        leader.updates().pause(ADMIN);
        ReleaseBuilder other = new ReleaseBuilder("0.1.2", 3).module("acme-plugin", "1.0.0");
        refused(Refusal.ROLLOUT_UNDER_WAY, () -> leader.updates().start(fleet.share(other), 0, ADMIN));
        leader.updates().start(fleet.share(fixed), 0, ADMIN);
        follower.installer.sleep(false);

        leader.awaitRollout(State.DONE);
        assertThat(leader.view().wanted()).containsEntry("bowline-content", "0.1.2");
        assertThat(leader.installer.orders())
                .as("the first release was never installed on the leader")
                .hasSize(1);
    }

    @Test
    void aReleaseThatIsRolledBackDuringStagingIsNotInstalled() throws Exception {
        AtomicBoolean once = new AtomicBoolean();
        follower.content.reading = () -> {
            boolean staging = Thread.currentThread().getName().equals("bowline-update");
            if (staging && !once.getAndSet(true)) {
                rollBack();
            }
        };

        leader.updates().start(fleet.share(next("0.1.1", 2)), 0, ADMIN);

        soon(() -> assertThat(leader.rollout().title()).isEqualTo("rollback of bowline 0.1.1"));
        leader.awaitRollout(State.DONE);
        assertThat(follower.installer.orders()).isEmpty();
    }

    private void rollBack() {
        try {
            leader.updates().rollBack(Approval.ANY, ADMIN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
