package org.bowline.update.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.peers.Presence;
import org.bowline.api.update.RolloutView;
import org.bowline.base.json.IgnoredJson;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.RolloutHistoryEntry;
import org.bowline.update.state.UpdateFreeze;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances the rollout based on the hosts' reports. Runs on the current leader and performs one compare-and-set per
 * round. A new leader continues where the previous one left off; only the canary timer restarts. Called only by the
 * {@code bowline-update-lead} thread.
 */
public final class RolloutReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutReconciler.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Group group;
    private final ReleaseSlice slice;
    private final RolloutHosts hosts;
    private final RolloutTransitions transitions;
    private final LongSupplier millis;

    /**
     * @param nanos a monotonic clock, in nanoseconds
     * @param millis the wall clock, in milliseconds since the epoch
     */
    public RolloutReconciler(
            Group group,
            ReleaseSlice slice,
            Presence presence,
            RolloutTiming timing,
            LongSupplier nanos,
            LongSupplier millis) {
        this.group = group;
        this.slice = slice;
        this.millis = millis;
        Slice<IgnoredJson> content = group.slice(CatalogItem.SLICE, IgnoredJson.class);
        hosts = new RolloutHosts(
                presence,
                group.view().self(),
                release -> content.get(release.value()).map(Entry::revision).orElse(0L),
                nanos);
        transitions = new RolloutTransitions(hosts, new CanaryTimer(timing.canary(), hosts), timing);
    }

    /** Performs one step and returns the maximum delay until the next one. */
    public Duration round() {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Optional<Entry<Rollout>> entry =
                now.rollout().filter(run -> !run.value().finished());
        if (entry.isEmpty() && now.known()) {
            return ReconcileLoop.IDLE; // a new rollout changes the group's state, which wakes this loop
        }
        if (entry.isEmpty() || !now.known() || !now.view().leads()) {
            return RolloutTiming.IDLE_INTERVAL;
        }
        Rollout run = withCurrentMembers(entry.get().value(), now.view());
        hosts.refresh(run);
        Rollout next = transitions.advance(run, now.view(), now.frozen().isPresent(), millis.getAsLong());
        if (next.equals(entry.get().value())) {
            return POLL_INTERVAL;
        }
        try {
            commit(now, next);
            return Duration.ZERO;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_REVISION) {
                LOG.warn("Cannot advance the rollout at the moment: {}", e.detail());
            }
            return RETRY_DELAY;
        } catch (IOException e) {
            LOG.warn("Could not advance the rollout; retrying", e);
            return RETRY_DELAY;
        }
    }

    /**
     * Removes unlinked hosts from the rollout. Newly linked hosts normally update together once the rollout completes.
     * An agent update requires a restart, however, so new voters are instead added to the rollout and updated one at a
     * time.
     */
    private Rollout withCurrentMembers(Rollout run, GroupView view) {
        List<HostRolloutValue> lanes = new ArrayList<>(run.lanes());
        lanes.removeIf(lane -> view.member(lane.host()).isEmpty());
        if (run.replacesAgent()) {
            int last = lanes.stream().mapToInt(HostRolloutValue::wave).max().orElse(0);
            long time = millis.getAsLong();
            view.members().stream()
                    .filter(member -> view.voters().contains(member.id()))
                    .filter(member -> run.lane(member.id()).isEmpty())
                    .map(one -> HostRolloutValue.waiting(one.id(), one.facts().name(), last, time))
                    .forEach(lanes::add);
        }
        return run.with(lanes);
    }

    private void commit(ReleaseSlice.Snapshot now, Rollout next) throws IOException {
        List<Change> changes = new ArrayList<>();
        changes.add(slice.put(Rollout.KEY, next));
        if (next.finished()) {
            if (next.state() == RolloutView.State.DONE) {
                changes.add(slice.put(DesiredReleases.KEY, next.set()));
            }
            RolloutHistoryEntry past = slice.history(next)
                    .orElseGet(() -> new RolloutHistoryEntry(
                            next.number(), next.title(), List.of(), next.orderedBy(), next.orderedAt(), ""))
                    .ended(next.outcome());
            changes.add(slice.put(RolloutHistoryEntry.key(past.number()), past));
            LOG.info("The rollout of {} has ended: {}", next.title(), past.outcome());
        }
        group.commit(new Commit(
                changes,
                List.of(
                        ReleaseSlice.unchanged(Rollout.KEY, now.rollout()),
                        ReleaseSlice.unchanged(UpdateFreeze.KEY, now.frozen())),
                Actor.SYSTEM));
    }
}
