package org.bowline.update.leader;

import java.time.Duration;
import java.util.List;
import org.bowline.api.update.HostRollout;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.Rollout;

/**
 * Whether the first host of a rollout has done well for long enough, by this leader's own clock and as far as it has
 * seen. Only the thread of the leader uses it.
 */
final class CanaryTimer {
    private final Duration enough;
    private final RolloutHosts hosts;
    private String of = "";
    private boolean begun;
    private long since; // meaningful once it has begun
    private boolean over;

    CanaryTimer(Duration enough, RolloutHosts hosts) {
        this.enough = enough;
        this.hosts = hosts;
    }

    /** Whether it was over when that rollout was looked at last; it stays over. */
    boolean over(Rollout run) {
        return run.leadsBack() || over && name(run).equals(of);
    }

    /**
     * Looks at the lanes as they are now. A host that fell silent may not be well, whatever it said last: the canary is
     * not over until it reports again. What leads back was installed before.
     */
    boolean look(Rollout run) {
        if (!name(run).equals(of)) {
            of = name(run);
            begun = false;
            over = false;
        }
        List<HostRolloutValue> done = run.lanes().stream()
                .filter(lane -> lane.state() == HostRollout.State.DONE)
                .toList();
        if (done.isEmpty()) {
            begun = false;
        } else if (!begun) {
            begun = true;
            since = hosts.lookedAt();
        }
        over |= begun
                && hosts.lookedAt() - since >= enough.toNanos()
                && done.stream().anyMatch(lane -> hosts.reports(lane.host()));
        return over(run);
    }

    private static String name(Rollout run) {
        return run.id() + "." + run.attempt();
    }
}
