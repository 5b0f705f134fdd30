package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.plan.Approval;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutOperationsTest {
    private static final Instant THEN = Instant.parse("2026-11-25T04:30:00Z");
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));

    @TempDir
    Path base;

    private static Operation toOperation(State state, HostRollout.State lane, String text) {
        Optional<String> reason = text.isEmpty() ? Optional.empty() : Optional.of(text);
        return RolloutOperations.operation(new RolloutView(
                "r1",
                Optional.empty(),
                "bowline 0.1.1",
                state,
                reason,
                Actor.SYSTEM,
                THEN,
                List.of(new HostRollout(HOST, "alpha", 0, lane, reason, THEN.plusSeconds(9)))));
    }

    @Test
    void aRunningRolloutCanBeCancelledAndHasNoEndTime() {
        Operation running = toOperation(State.RUNNING, HostRollout.State.INSTALLING, "");

        assertThat(running.title()).isEqualTo("Rollout: bowline 0.1.1");
        assertThat(running.status()).isEqualTo(Status.IN_PROGRESS);
        assertThat(running.since()).isEqualTo(THEN);
        assertThat(running.ended()).isEmpty();
        assertThat(running.cancelling()).isPresent();
        assertThat(running.steps())
                .containsExactly(
                        new Operation.Step(Optional.of(HOST), "alpha", Status.IN_PROGRESS, THEN.plusSeconds(9), ""));
    }

    @Test
    void aStoppedRolloutHasAReasonAndIsNotFinished() {
        Operation stopped = toOperation(State.STOPPED, HostRollout.State.RETURNED, "It hung");

        assertThat(stopped.status()).isEqualTo(Status.PAUSED);
        assertThat(stopped.finished()).isFalse();
        assertThat(stopped.reason()).map(Reason::detail).hasValue("It hung");
        assertThat(stopped.steps().get(0).status()).isEqualTo(Status.FAILED);
    }

    @Test
    void aRolloutEndsWhenItsLastHostFinishes() {
        Operation done = toOperation(State.DONE, HostRollout.State.DONE, "");

        assertThat(done.status()).isEqualTo(Status.COMPLETED);
        assertThat(done.ended()).hasValue(THEN.plusSeconds(9));
        assertThat(done.cancelling()).isEmpty();
        assertThat(toOperation(State.ENDED, HostRollout.State.RETURNED, "It hung")
                        .status())
                .isEqualTo(Status.FAILED);
    }

    @Test
    void anUnobservedRolloutKeepsItsOutcomeWhenTheNextOneStarts() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            Fleet.Node leader = fleet.host("edge-1");
            RolloutOperations operations = startOperations(leader);
            String first = leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            leader.awaitRollout(State.DONE);

            leader.installer.sleep(true);
            String second = leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            awaitInstalling(leader);
            String third = leader.updates().rollBack(Approval.ANY, ADMIN);

            assertThat(operations.operations())
                    .extracting(Operation::id, Operation::status)
                    .containsExactly(
                            tuple(first, Status.COMPLETED),
                            tuple(second, Status.FAILED),
                            tuple(third, Status.IN_PROGRESS));
            operations.stop();
        }
    }

    @Test
    void aDisconnectedHostLearnsTheOutcomeFromTheHistory() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
            Fleet.Node leader = all.get(0);
            Fleet.Node follower = all.get(1);
            fleet.awaitUpToDate(leader);
            RolloutOperations operations = startOperations(follower);
            leader.installer.sleep(true);
            leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            awaitInstalling(leader);
            assertThat(operations.operations()).extracting(Operation::finished).containsExactly(false);

            follower.group.simulateMissingState(OptionalLong.of(0));
            leader.installer.sleep(false);
            leader.awaitRollout(State.DONE);
            leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            follower.group.simulateMissingState(OptionalLong.empty());

            assertThat(operations.operations()).hasSize(2);
            Operation first = operations.operations().get(0);
            assertThat(first.status()).isEqualTo(Status.COMPLETED);
            assertThat(first.reason()).isEmpty();
            operations.stop();
        }
    }

    @Test
    void theOperationFailsOnAHostThatIsUnlinked() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
            Fleet.Node follower = all.get(1);
            RolloutOperations operations = startOperations(follower);
            follower.installer.sleep(true);
            all.get(0).updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            follower.group.simulateMissingState(OptionalLong.of(0));
            assertThat(operations.operations()).extracting(Operation::finished).containsExactly(false);
            follower.group.simulateMissingState(OptionalLong.empty());

            follower.group.leave();

            Operation left = operations.operations().get(0);
            assertThat(left.status()).isEqualTo(Status.FAILED);
            assertThat(left.reason().orElseThrow().detail()).startsWith("This host has left");
            operations.stop();
        }
    }

    @Test
    void onlyARolloutInProgressCanBeCancelled() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            Fleet.Node leader = fleet.host("edge-1");
            RolloutOperations operations = startOperations(leader);
            String done = leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            leader.awaitRollout(State.DONE);
            refused(Refusal.NO_ROLLOUT, () -> operations.cancel(done, ADMIN));

            leader.installer.sleep(true);
            String running = leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            refused(Refusal.NO_ROLLOUT, () -> operations.cancel(done, ADMIN));
            awaitInstalling(leader);
            operations.cancel(running, ADMIN);

            assertThat(leader.rollout().title()).isEqualTo("rollback of bowline 0.1.2");
            operations.stop();
        }
    }

    private static void awaitInstalling(Fleet.Node node) {
        soon(() -> assertThat(node.lane(node).state()).isEqualTo(HostRollout.State.INSTALLING));
    }

    private static RolloutOperations startOperations(Fleet.Node node) {
        RolloutOperations operations = new RolloutOperations(node.updates());
        operations.start();
        return operations;
    }

    private static Digest release(Fleet fleet, String version, int sequence) throws Exception {
        return fleet.share(new ReleaseBuilder(version, sequence).module("bowline-content", version));
    }
}
