package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.plan.Approval;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.leader.HostStatuses;
import org.bowline.update.leader.RolloutChecks;
import org.bowline.update.leader.RolloutControl;
import org.bowline.update.leader.RolloutReconciler;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.ReleaseBuilder;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.ReleaseContent;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rollout commands that race with other changes to the rollout. */
class ConcurrentRolloutCommandsTest {
    @TempDir
    Path base;

    private Fleet fleet;
    private Fleet.Node leader;
    private String id;

    /** An event that occurs between a decision and its commit. */
    private interface Event {
        void happen() throws IOException;
    }

    @BeforeEach
    void startAManuallyAdvancedRollout() throws Exception {
        fleet = new Fleet(base);
        leader = fleet.host("edge-1");
        leader.installer.sleep(true);
        ReleaseBuilder release = new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1");
        id = leader.updates().start(fleet.share(release), 0, ADMIN);
        soon(() -> assertThat(leader.lane(leader).state()).isEqualTo(HostRollout.State.INSTALLING));
        leader.stop();
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    @Test
    void commandsSucceedIfAHostFinishesConcurrently() throws Exception {
        Rollout paused = commandsOvertakenBy(this::finishHost).pause(ADMIN);

        assertThat(paused.state()).isEqualTo(State.PAUSED);
        leader.assertRollout(State.PAUSED);
        assertThat(leader.lane(leader).state()).isEqualTo(HostRollout.State.DONE);

        commandsOvertakenBy(this::finishHost).resume(ADMIN);

        leader.assertRollout(State.RUNNING);

        commandsOvertakenBy(this::finishHost).rollBack(Approval.ANY, ADMIN);

        assertThat(leader.rollout().title()).isEqualTo("rollback of bowline 0.1.1");
    }

    @Test
    void cancellingSucceedsIfAHostFinishesConcurrently() throws Exception {
        commandsOvertakenBy(this::finishHost).cancel(id, ADMIN);

        assertThat(leader.rollout().title()).isEqualTo("rollback of bowline 0.1.1");
    }

    @Test
    void aRolloutThatStopsWhileBeingResumedStaysStopped() throws Exception {
        leader.updates().pause(ADMIN);
        RolloutControl commands = commandsOvertakenBy(() -> lead(run -> run.to(State.STOPPED, "activation failed")));

        refused(Refusal.STALE_REVISION, () -> commands.resume(ADMIN));

        leader.assertRollout(State.STOPPED);
    }

    @Test
    void concurrentRollbacksRollBackOnlyOnce() throws Exception {
        completeRollout();
        RolloutControl commands = commandsOvertakenBy(() -> leader.updates().rollBack(Approval.ANY, ADMIN));

        refused(Refusal.STALE_REVISION, () -> commands.rollBack(Approval.ANY, ADMIN));

        assertThat(leader.rollout().title()).isEqualTo("rollback of bowline 0.1.1");
    }

    @Test
    void aRollbackDoesNotUndoThePreviousRolloutIfTheCurrentOneFailsConcurrently() throws Exception {
        RolloutControl commands = commandsOvertakenBy(() -> lead(run -> run.to(State.ENDED, "activation failed")));

        refused(Refusal.STALE_REVISION, () -> commands.rollBack(Approval.ANY, ADMIN));

        assertThat(leader.rollout().id()).isEqualTo(id);
    }

    @Test
    void aRolloutThatCompletesWhileBeingCancelledIsNotRolledBack() throws Exception {
        RolloutControl commands = commandsOvertakenBy(this::completeRollout);

        refused(Refusal.STALE_REVISION, () -> commands.cancel(id, ADMIN));

        assertThat(leader.rollout().id()).isEqualTo(id);
        leader.assertRollout(State.DONE);
    }

    @Test
    void noHostStartsAfterAConcurrentFreeze() throws Exception {
        lead(run -> run.with(run.lanes().stream().map(lane -> lane.reset(1)).toList()));
        Group group = groupOvertakenBy(() -> leader.updates().freeze("the harvest", ADMIN));
        Duration some = Duration.ofSeconds(1);
        RolloutReconciler leading = new RolloutReconciler(
                group,
                new ReleaseSlice(group),
                leader.presence,
                new RolloutTiming(some, some, some, some, some, some, 8),
                System::nanoTime,
                System::currentTimeMillis);

        leading.round();

        assertThat(leader.view().frozen()).isPresent();
        assertThat(leader.lane(leader).state()).isEqualTo(HostRollout.State.WAITING);
    }

    @Test
    void aReleaseIsNeededDuringAndAfterItsRollout() throws IOException {
        ReleaseContent content = new ReleaseContent(leader.group);
        Digest release =
                new ReleaseSlice(leader.group).snapshot().run().orElseThrow().release();
        assertThat(content.needs().users()).containsOnlyKeys(release);

        lead(run -> run.to(State.ENDED, "Rolled back"));
        assertThat(content.needs().users()).isEmpty();

        completeRollout();
        assertThat(content.needs().users()).containsOnlyKeys(release);
    }

    private void finishHost() throws IOException {
        lead(run -> run.with(run.lanes().stream()
                .map(lane -> lane.withState(HostRollout.State.DONE, "", 1))
                .toList()));
    }

    private void completeRollout() throws IOException {
        ReleaseSlice slice = new ReleaseSlice(leader.group);
        Rollout done = slice.snapshot().run().orElseThrow().to(State.DONE, "");
        leader.group.commit(
                Commit.of(Actor.SYSTEM, slice.put(Rollout.KEY, done), slice.put(DesiredReleases.KEY, done.set())));
    }

    private void lead(UnaryOperator<Rollout> step) throws IOException {
        ReleaseSlice slice = new ReleaseSlice(leader.group);
        Rollout next = step.apply(slice.snapshot().run().orElseThrow());
        leader.group.commit(Commit.of(Actor.SYSTEM, slice.put(Rollout.KEY, next)));
    }

    private RolloutControl commandsOvertakenBy(Event event) {
        ReleaseSlice slice = new ReleaseSlice(leader.group);
        HostStatuses hosts = new HostStatuses(leader.presence, leader.identity.id());
        RolloutChecks checks = new RolloutChecks(
                slice,
                Fleet.product(),
                leader.content,
                hosts,
                digest -> Optional.empty(),
                List::of,
                System::currentTimeMillis);
        return new RolloutControl(groupOvertakenBy(event), slice, checks, hosts, System::currentTimeMillis);
    }

    /** Returns a group that triggers the event just before its first commit. */
    private Group groupOvertakenBy(Event event) {
        AtomicBoolean happened = new AtomicBoolean();
        InvocationHandler late = (self, method, args) -> {
            if (!method.getName().equals("commit")) {
                return method.invoke(leader.group, args);
            }
            if (!happened.getAndSet(true)) {
                event.happen();
            }
            return leader.group.commit((Commit) args[0]);
        };
        return (Group) Proxy.newProxyInstance(Group.class.getClassLoader(), new Class<?>[] {Group.class}, late);
    }
}
