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
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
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

    private static Operation told(State state, HostRollout.State lane, String reason) {
        Optional<String> why = reason.isEmpty() ? Optional.empty() : Optional.of(reason);
        return RolloutOperations.operation(new RolloutView(
                "r1",
                Optional.empty(),
                "bowline 0.1.1",
                state,
                why,
                Actor.SYSTEM,
                THEN,
                List.of(new HostRollout(HOST, "alpha", 0, lane, why, THEN.plusSeconds(9)))));
    }

    @Test
    void whatGoesOnCanBeCancelledAndHasNoEnd() {
        Operation running = told(State.RUNNING, HostRollout.State.INSTALLING, "");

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
    void aStoppedRolloutSaysWhyAndIsNotOver() {
        Operation stopped = told(State.STOPPED, HostRollout.State.RETURNED, "It hung");

        assertThat(stopped.status()).isEqualTo(Status.PAUSED);
        assertThat(stopped.over()).isFalse();
        assertThat(stopped.reason()).map(Operation.Cause::detail).hasValue("It hung");
        assertThat(stopped.steps().get(0).status()).isEqualTo(Status.FAILED);
    }

    @Test
    void whatHasEndedDidSoWithItsLastHost() {
        Operation done = told(State.DONE, HostRollout.State.DONE, "");

        assertThat(done.status()).isEqualTo(Status.COMPLETED);
        assertThat(done.ended()).hasValue(THEN.plusSeconds(9));
        assertThat(done.cancelling()).isEmpty();
        assertThat(told(State.ENDED, HostRollout.State.RETURNED, "It hung").status())
                .isEqualTo(Status.FAILED);
    }

    @Test
    void oneThatEndedWhileNobodyLookedStaysAsItEndedWhenAnotherTakesItsPlace() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            Fleet.Node leader = fleet.host("edge-1");
            RolloutOperations operations = begun(leader);
            String first = leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.DONE));

            leader.installer.sleep(true);
            String second = leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            awaitInstalling(leader);
            String third = leader.updates().rollBack(ADMIN);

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
    void aHostThatWasCutOffWhenItEndedLearnsHow() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
            Fleet.Node leader = all.get(0);
            Fleet.Node follower = all.get(1);
            fleet.awaitUpToDate(leader);
            RolloutOperations operations = begun(follower);
            leader.installer.sleep(true);
            leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            awaitInstalling(leader);
            assertThat(operations.operations()).extracting(Operation::over).containsExactly(false);

            follower.group.starve(OptionalLong.of(0));
            leader.installer.sleep(false);
            soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.DONE));
            leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            follower.group.starve(OptionalLong.empty());

            assertThat(operations.operations()).hasSize(2);
            Operation first = operations.operations().get(0);
            assertThat(first.status()).isEqualTo(Status.COMPLETED);
            assertThat(first.reason()).isEmpty();
            operations.stop();
        }
    }

    @Test
    void itHasEndedForAHostThatIsUnlinked() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
            Fleet.Node follower = all.get(1);
            RolloutOperations operations = begun(follower);
            follower.installer.sleep(true);
            all.get(0).updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            follower.group.starve(OptionalLong.of(0));
            assertThat(operations.operations()).extracting(Operation::over).containsExactly(false);
            follower.group.starve(OptionalLong.empty());

            follower.group.leave();

            Operation left = operations.operations().get(0);
            assertThat(left.status()).isEqualTo(Status.FAILED);
            assertThat(left.reason().orElseThrow().detail()).startsWith("This host has left");
            operations.stop();
        }
    }

    @Test
    void onlyWhatGoesOnIsCancelled() throws Exception {
        try (Fleet fleet = new Fleet(base)) {
            Fleet.Node leader = fleet.host("edge-1");
            RolloutOperations operations = begun(leader);
            String done = leader.updates().start(release(fleet, "0.1.1", 2), 0, ADMIN);
            soon(() -> assertThat(leader.rollout().state()).isEqualTo(State.DONE));
            refused(Refusal.NO_ROLLOUT, () -> operations.cancel(done, ADMIN));

            leader.installer.sleep(true);
            String running = leader.updates().start(release(fleet, "0.1.2", 3), 0, ADMIN);
            refused(Refusal.NO_ROLLOUT, () -> operations.cancel(done, ADMIN));
            awaitInstalling(leader);
            operations.cancel(running, ADMIN);

            assertThat(leader.rollout().title()).isEqualTo("back from bowline 0.1.2");
            operations.stop();
        }
    }

    private static void awaitInstalling(Fleet.Node box) {
        soon(() -> assertThat(box.lane(box).state()).isEqualTo(HostRollout.State.INSTALLING));
    }

    private static RolloutOperations begun(Fleet.Node box) {
        RolloutOperations operations = new RolloutOperations(box.updates());
        operations.start();
        return operations;
    }

    private static Digest release(Fleet fleet, String version, int sequence) throws Exception {
        return fleet.share(new ReleaseBuilder(version, sequence).module("bowline-content", version));
    }
}
