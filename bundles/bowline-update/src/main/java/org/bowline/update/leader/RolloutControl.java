package org.bowline.update.leader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.RolloutView.State;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.Publishers;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.RolloutSequence;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.CompletedRollouts;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.LastRequestedRelease;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.RolloutHistoryEntry;
import org.bowline.update.state.UpdateFreeze;
import org.jspecify.annotations.Nullable;

/**
 * Starts, pauses, resumes and rolls back rollouts. Each command is a single commit, which succeeds only if the state it
 * was based on has not changed. Thread-safe.
 *
 * @param millis the wall clock, in milliseconds since the epoch
 */
public record RolloutControl(
        Group group, ReleaseSlice slice, RolloutChecks checks, HostStatuses hosts, LongSupplier millis) {
    private static final int MAX_ATTEMPTS = 10;

    /** Checks that this host can currently change the group's state. */
    public void requireLeader() throws RefusedException {
        checks.requireLeader(slice.snapshot());
    }

    /** Returns the plan for {@link #start}. */
    public Plan plan(VerifiedRelease release, Set<HostId> first) throws RefusedException {
        return plans(slice.snapshot(), first).rollOut(release, first);
    }

    /** Returns the plan for {@link #remove}. */
    public Plan planRemoval(String name) throws RefusedException {
        return plans(slice.snapshot(), Set.of()).remove(name);
    }

    /** Returns the plan for a rollback. */
    public Plan planRollBack() throws RefusedException {
        return plans(slice.snapshot(), Set.of()).rollBack();
    }

    private RolloutPlans plans(ReleaseSlice.Snapshot now, Set<HostId> first) {
        return new RolloutPlans(checks, now, RolloutSequence.of(now.view(), hosts::healthy, first));
    }

    /**
     * Starts the rollout of a release.
     *
     * @param maxFailures the number of hosts that may fail without stopping the rollout
     * @param first the hosts to update before all others
     */
    public Rollout start(VerifiedRelease release, int maxFailures, Set<HostId> first, Approval approval, Actor actor)
            throws IOException {
        if (maxFailures < 0) {
            throw new IllegalArgumentException("maxFailures must not be negative: " + maxFailures);
        }
        ReleaseSlice.Snapshot now = slice.snapshot();
        RolloutPlans plans = plans(now, first);
        approval.check(plans.rollOut(release, first));
        ReleaseManifest manifest = release.required();
        Optional<Entry<LastRequestedRelease>> line = slice.lastRequested(manifest.name());
        List<ExtraFeature> parts = FeatureSets.with(now.desiredReleases().parts(), manifest, release.digest());
        DesiredReleases set = manifest.containsAgent()
                ? new DesiredReleases(parts, manifest.product(), release.digest())
                : now.desiredReleases().with(parts);
        DesiredReleases before = checks.before(now, manifest, set);
        Optional<Rollout> stuck = now.run().filter(checks::isStuck);
        boolean canGoBack = manifest.wayBack() && stuck.isEmpty();
        Rollout run = rollout(
                plans.order(), release.digest(), 0, manifest.title(), canGoBack, maxFailures, set, before, actor);
        List<String> signers =
                release.signers().stream().map(Publishers.Publisher::id).toList();
        List<Change> changes = changes(now, run, signers);
        changes.add(slice.put(
                LastRequestedRelease.key(manifest.name()),
                new LastRequestedRelease(manifest.sequence(), manifest.version(), release.digest())));
        stuck.ifPresent(
                old -> { // some hosts may be unable to roll back the stuck release
                    end(old, old.state() == State.PAUSED ? "Superseded by another rollout" : old.reason(), changes);
                    changes.add(slice.remove(CompletedRollouts.KEY));
                });
        List<Precondition> preconditions = preconditions(now);
        preconditions.add(ReleaseSlice.unchanged(LastRequestedRelease.key(manifest.name()), line));
        group.commit(new Commit(changes, preconditions, actor));
        return run;
    }

    /** Starts a rollout that removes a plug-in from all hosts. */
    public Rollout remove(String name, Approval approval, Actor actor) throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        DesiredReleases rest = checks.without(now, name);
        RolloutPlans plans = plans(now, Set.of());
        approval.check(plans.remove(name));
        Rollout run =
                rollout(plans.order(), null, 0, Rollout.removalOf(name), true, 0, rest, now.desiredReleases(), actor);
        group.commit(new Commit(changes(now, run, List.of()), preconditions(now), actor));
        return run;
    }

    /** Rolls back the rollout in progress, or else the last successful one. */
    public Rollout rollBack(Approval approval, Actor actor) throws IOException {
        return retrying(
                run -> run.id() + isTooLateToRollBack(run), // if this changes, a different rollout would be undone
                now -> rollBack(now, approval, actor));
    }

    /** Returns whether it is too late to undo this rollout with a rollback. */
    private static boolean isTooLateToRollBack(Rollout run) {
        return run.state() == State.ENDED || (run.finished() && run.isRollback());
    }

    /** Rolls back the given rollout, but only while it is in progress. */
    public Rollout cancel(String id, Actor actor) throws IOException {
        return retrying(run -> run.id() + run.finished(), now -> {
            if (now.run().filter(run -> run.id().equals(id) && !run.finished()).isEmpty()) {
                throw new RefusedException(
                        Refusal.NO_ROLLOUT, "The rollout has already ended; start a rollback instead");
            }
            return rollBack(now, Approval.ANY, actor);
        });
    }

    private Rollout rollBack(ReleaseSlice.Snapshot now, Approval approval, Actor actor) throws IOException {
        checks.requireRollbackAllowed(now);
        Rollout old = checks.requireReversibleRollout(now);
        RolloutPlans plans = plans(now, Set.of());
        approval.check(plans.rollBack());
        boolean kept = old.state() == State.DONE;
        Rollout run = rollout(
                plans.order(),
                null,
                old.number(),
                Rollout.rollbackOf(old),
                kept,
                old.maxFailures(),
                old.before(),
                old.set(),
                actor);
        List<Change> changes = changes(now, run, List.of());
        end(old, "Rolled back", changes);
        group.commit(new Commit(changes, preconditions(now), actor));
        return run;
    }

    /** Records the outcome in the history, unless the rollout's entry has already been evicted. */
    private void end(Rollout old, String outcome, List<Change> changes) {
        slice.history(old)
                .ifPresent(past -> changes.add(slice.put(RolloutHistoryEntry.key(past.number()), past.ended(outcome))));
    }

    /** Creates a rollout. See {@link Rollout} for the parameters. */
    private Rollout rollout(
            List<RolloutSequence.Slot> order,
            @Nullable Digest release,
            long undoes,
            String title,
            boolean canGoBack,
            int maxFailures,
            DesiredReleases set,
            DesiredReleases before,
            Actor actor) {
        long time = millis.getAsLong();
        long number = 1
                + slice.history().stream()
                        .findFirst()
                        .map(RolloutHistoryEntry::number)
                        .orElse(0L);
        String random =
                HexFormat.of().toHexDigits((short) ThreadLocalRandom.current().nextInt());
        List<HostRolloutValue> lanes = order.stream()
                .map(one -> HostRolloutValue.waiting(one.host(), one.name(), one.wave(), time))
                .toList();
        return new Rollout(
                number + "-" + random,
                number,
                release,
                undoes,
                title,
                canGoBack,
                maxFailures,
                set,
                before,
                State.RUNNING,
                "",
                1,
                actor,
                time,
                lanes);
    }

    private List<Change> changes(ReleaseSlice.Snapshot now, Rollout run, List<String> signedBy) {
        List<Change> changes = new ArrayList<>();
        changes.add(slice.put(Rollout.KEY, run));
        changes.add(slice.put(CompletedRollouts.KEY, now.completed()));
        changes.add(slice.put(
                RolloutHistoryEntry.key(run.number()),
                new RolloutHistoryEntry(run.number(), run.title(), signedBy, run.orderedBy(), run.orderedAt(), "")));
        slice.history().stream()
                .skip(ReleaseSlice.MAX_HISTORY - 1)
                .forEach(old -> changes.add(slice.remove(RolloutHistoryEntry.key(old.number()))));
        return changes;
    }

    private static List<Precondition> preconditions(ReleaseSlice.Snapshot now) {
        List<Precondition> all = new ArrayList<>();
        all.add(ReleaseSlice.unchanged(Rollout.KEY, now.rollout()));
        all.add(ReleaseSlice.unchanged(DesiredReleases.KEY, now.desired()));
        all.add(ReleaseSlice.unchanged(UpdateFreeze.KEY, now.frozen()));
        return all;
    }

    /** Pauses the rollout, so that no more hosts start installing. */
    public Rollout pause(Actor actor) throws IOException {
        return retrying(Rollout::id, now -> {
            Rollout run = inProgress(now);
            return run.state() == State.RUNNING
                    ? replace(now, run.to(State.PAUSED, "Paused by " + actor.name()), actor)
                    : run;
        });
    }

    /** Resumes the rollout and retries the failed hosts. A concurrent stop takes precedence. */
    public Rollout resume(Actor actor) throws IOException {
        return retrying(run -> run.id() + run.state(), now -> {
            Rollout run = inProgress(now);
            checks.requireNotFrozen(now);
            if (run.state() == State.RUNNING) {
                return run;
            }
            long time = millis.getAsLong();
            Rollout next = run.retry(run.lanes().stream()
                    .map(lane -> lane.failed() || lane.lost() ? lane.reset(time) : lane)
                    .toList());
            return replace(now, next, actor);
        });
    }

    /** Computes and commits the next state of the rollout. */
    private interface Decision {
        Rollout of(ReleaseSlice.Snapshot now) throws IOException;
    }

    /**
     * Retries a decision that conflicts with one of the leader's frequent progress commits.
     *
     * @param identity identifies the rollout state that the user acted on; if it changes, the decision is not retried
     */
    private Rollout retrying(Function<Rollout, String> identity, Decision decision) throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        for (int attempt = 1; ; attempt++) {
            try {
                return decision.of(now);
            } catch (RefusedException e) {
                ReleaseSlice.Snapshot next = slice.snapshot();
                boolean unchanged = next.run().map(identity).equals(now.run().map(identity));
                if (e.refusal() != Refusal.STALE_REVISION || !unchanged || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                now = next;
            }
        }
    }

    private Rollout inProgress(ReleaseSlice.Snapshot now) throws RefusedException {
        checks.requireLeader(now);
        return now.run()
                .filter(run -> !run.finished())
                .orElseThrow(() -> new RefusedException(Refusal.NO_ROLLOUT, "No rollout is in progress"));
    }

    private Rollout replace(ReleaseSlice.Snapshot now, Rollout next, Actor actor) throws IOException {
        group.commit(new Commit(
                List.of(slice.put(Rollout.KEY, next)),
                List.of(ReleaseSlice.unchanged(Rollout.KEY, now.rollout())),
                actor));
        return next;
    }

    /**
     * Freezes or unfreezes updates.
     *
     * @param reason the reason for the freeze; empty to unfreeze
     */
    public void freeze(String reason, Actor actor) throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        checks.requireLeader(now);
        Change change = reason.isEmpty()
                ? slice.remove(UpdateFreeze.KEY)
                : slice.put(UpdateFreeze.KEY, new UpdateFreeze(reason));
        group.commit(
                new Commit(List.of(change), List.of(ReleaseSlice.unchanged(UpdateFreeze.KEY, now.frozen())), actor));
    }
}
