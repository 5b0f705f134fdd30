package org.bowline.update.state;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.jspecify.annotations.Nullable;

/**
 * The current or most recent rollout, stored under {@link #KEY}.
 *
 * @param id the unique ID
 * @param number the number of its history entry
 * @param release the release to install; null for a rollback or the removal of a plug-in
 * @param undoes the number of the rollout being rolled back; 0 if this is not a rollback
 * @param canGoBack whether this rollout can be rolled back
 * @param maxFailures the number of hosts that may roll back or refuse the release without stopping the rollout
 * @param set the desired releases after the rollout
 * @param before the desired releases before the rollout
 * @param reason why the rollout is not running; empty if it is
 * @param attempt incremented on each resume, so that failed hosts retry
 * @param orderedAt the time of the request, in epoch milliseconds according to the leader's clock
 * @param lanes the progress of each host, in update order
 */
public record Rollout(
        String id,
        long number,
        @Nullable Digest release,
        long undoes,
        String title,
        boolean canGoBack,
        int maxFailures,
        DesiredReleases set,
        DesiredReleases before,
        State state,
        String reason,
        int attempt,
        Actor orderedBy,
        long orderedAt,
        List<HostRolloutValue> lanes) {
    public static final String KEY = "rollout";

    public Rollout {
        lanes = List.copyOf(lanes);
    }

    /** Returns the title of a rollout that removes the named plug-in. */
    public static String removalOf(String name) {
        return "removal of " + name;
    }

    /** Returns the title of a rollout that undoes the given one. */
    public static String rollbackOf(Rollout undone) {
        return "rollback of " + undone.title();
    }

    /** Returns whether this is a rollback, whose target is known to have worked before. */
    public boolean isRollback() {
        return undoes > 0;
    }

    /** Returns whether this rollout has ended, in which case another one can start. */
    public boolean finished() {
        return state == State.DONE || state == State.ENDED;
    }

    /** Returns whether the host is still waiting for its turn and must keep its current releases. */
    public boolean holdsBack(HostId host) {
        return !finished() && lane(host).filter(lane -> !lane.released()).isPresent();
    }

    /**
     * Returns whether this is a rollback that a host with the given releases can skip, because it never installed the
     * release that is being rolled back.
     */
    public boolean canSkip(DesiredReleases installed) {
        return !finished() && isRollback() && !before.equals(installed);
    }

    public Optional<HostRolloutValue> lane(HostId host) {
        return lanes.stream().filter(lane -> lane.host().equals(host)).findFirst();
    }

    /** Returns whether this rollout replaces the whole agent, in which case hosts are updated one at a time. */
    public boolean replacesAgent() {
        return !set.sameAgent(before);
    }

    /** Returns whether the host should install this rollout's target rather than the group's desired releases. */
    public boolean released(HostId host) {
        return !finished() && lane(host).filter(HostRolloutValue::released).isPresent();
    }

    /** Returns a human-readable description of the outcome. */
    public String outcome() {
        if (state == State.ENDED) {
            return reason.isEmpty() ? "Ended" : reason;
        }
        List<String> others = lanes.stream()
                .filter(lane -> lane.state() != HostRollout.State.DONE)
                .map(HostRolloutValue::name)
                .toList();
        String text = RolloutHistoryEntry.DONE + (lanes.size() - others.size()) + " of " + lanes.size();
        return others.isEmpty()
                ? text
                : text + "; not on " + String.join(", ", others.subList(0, Math.min(8, others.size())))
                        + (others.size() > 8 ? ", …" : "");
    }

    public Rollout with(List<HostRolloutValue> next) {
        return at(state, reason, attempt, next);
    }

    public Rollout to(State next, String newReason) {
        return at(next, newReason, attempt, lanes);
    }

    public Rollout retry(List<HostRolloutValue> next) {
        return at(State.RUNNING, "", attempt + 1, next);
    }

    /** Returns a copy with the given progress. */
    private Rollout at(State newState, String newReason, int newAttempt, List<HostRolloutValue> hosts) {
        return new Rollout(
                id,
                number,
                release,
                undoes,
                title,
                canGoBack,
                maxFailures,
                set,
                before,
                newState,
                newReason,
                newAttempt,
                orderedBy,
                orderedAt,
                hosts);
    }
}
