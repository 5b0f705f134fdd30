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
 * The rollout under way, or the last one; under the key {@link #KEY}.
 *
 * @param id names it
 * @param number of its line in the history
 * @param release what is rolled out; null if it leads back or removes a plug-in
 * @param undoes the number of the rollout from which it leads back; 0 if it is no rollback
 * @param canGoBack whether the set before may be brought back
 * @param maxFailures hosts that may go back or refuse it without stopping it
 * @param set what the hosts come to
 * @param before what they come from
 * @param reason why it does not go on; empty if it does
 * @param attempt rises with each resume: hosts that went back try once more
 * @param orderedAt milliseconds since 1970, by the clock of the leader that took the order
 * @param lanes in the order in which they go
 */
public record Rollout(
        String id,
        long number,
        @Nullable Digest release,
        long undoes,
        String title,
        boolean canGoBack,
        int maxFailures,
        WantedReleases set,
        WantedReleases before,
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

    /** The title of the rollout that removes that plug-in. */
    public static String removalOf(String name) {
        return "removal of " + name;
    }

    /** Whether it is a rollback: what it installs has worked before. */
    public boolean leadsBack() {
        return undoes > 0;
    }

    /** Whether another one may begin. */
    public boolean over() {
        return state == State.DONE || state == State.ENDED;
    }

    /** Whether that host waits for its turn, and keeps what it has until then. */
    public boolean holds(HostId host) {
        return !over() && lane(host).filter(lane -> !lane.released()).isPresent();
    }

    /**
     * Whether it is a way back that a host with that set need not take part in, since it never had what is taken back.
     */
    public boolean spares(WantedReleases has) {
        return !over() && leadsBack() && !before.equals(has);
    }

    public Optional<HostRolloutValue> lane(HostId host) {
        return lanes.stream().filter(lane -> lane.host().equals(host)).findFirst();
    }

    /** Whether whole agents are exchanged: then one host goes at a time. */
    public boolean cold() {
        return !set.sameAgent(before);
    }

    /** Whether that host shall have its set, rather than what the group wants otherwise. */
    public boolean released(HostId host) {
        return !over() && lane(host).filter(HostRolloutValue::released).isPresent();
    }

    /** How it ended, for people. */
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

    public Rollout to(State next, String why) {
        return at(next, why, attempt, lanes);
    }

    public Rollout tryAgain(List<HostRolloutValue> next) {
        return at(State.RUNNING, "", attempt + 1, next);
    }

    /** What was ordered stays as it is. */
    private Rollout at(State now, String why, int tries, List<HostRolloutValue> hosts) {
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
                now,
                why,
                tries,
                orderedBy,
                orderedAt,
                hosts);
    }
}
