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
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.RolloutHistoryEntry;
import org.bowline.update.state.UpdateFreeze;
import org.bowline.update.state.WantedReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the rollout forward on the host that orders changes now, one compare-and-set a round, from what the hosts
 * report. Whoever orders changes next goes on where this one ended; only the time for which the canary did well is
 * counted anew. Only its own thread calls it.
 */
public final class RolloutReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutReconciler.class);
    private static final Duration UNDER_WAY = Duration.ofMillis(500);
    private static final Duration AFTER_A_FAULT = Duration.ofSeconds(1);

    private final Group group;
    private final ReleaseSlice slice;
    private final RolloutHosts hosts;
    private final RolloutTransitions transitions;
    private final LongSupplier millis;

    /**
     * @param nanos a clock that only goes forward
     * @param millis the time, since 1970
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

    /** One step; answers when the next one is due at the latest. */
    public Duration round() {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Optional<Entry<Rollout>> entry =
                now.rollout().filter(run -> !run.value().over());
        if (entry.isEmpty() && now.known()) {
            return ReconcileLoop.IDLE; // a new rollout is a change of the group, which wakes this
        }
        if (entry.isEmpty() || !now.known() || !now.view().leads()) {
            return RolloutTiming.AT_REST;
        }
        Rollout run = ofMembers(entry.get().value(), now.view());
        hosts.look(run);
        Rollout next = transitions.move(run, now.view(), now.frozen().isPresent(), millis.getAsLong());
        if (next.equals(entry.get().value())) {
            return UNDER_WAY;
        }
        try {
            commit(now, next);
            return Duration.ZERO;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_REVISION) {
                LOG.warn("The rollout does not go on for now: {}", e.detail());
            }
            return AFTER_A_FAULT;
        } catch (IOException e) {
            LOG.warn("The rollout does not go on for now; trying again", e);
            return AFTER_A_FAULT;
        }
    }

    /**
     * Who was unlinked is no more concern of the rollout. Who was linked since comes to it at the end, all at the same
     * time; whole agents start again for that, so there leaders get their turn.
     */
    private Rollout ofMembers(Rollout run, GroupView view) {
        List<HostRolloutValue> lanes = new ArrayList<>(run.lanes());
        lanes.removeIf(lane -> view.member(lane.host()).isEmpty());
        if (run.cold()) {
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
        if (next.over()) {
            if (next.state() == RolloutView.State.DONE) {
                changes.add(slice.put(WantedReleases.KEY, next.set()));
            }
            RolloutHistoryEntry past = slice.past(next)
                    .orElseGet(() -> new RolloutHistoryEntry(
                            next.number(), next.title(), List.of(), next.orderedBy(), next.orderedAt(), ""))
                    .ended(next.outcome());
            changes.add(slice.put(RolloutHistoryEntry.key(past.number()), past));
            LOG.info("The rollout of {} has ended: {}", next.title(), past.outcome());
        }
        group.commit(new Commit(
                changes,
                List.of(
                        ReleaseSlice.still(Rollout.KEY, now.rollout()),
                        ReleaseSlice.still(UpdateFreeze.KEY, now.frozen())),
                Actor.SYSTEM));
    }
}
