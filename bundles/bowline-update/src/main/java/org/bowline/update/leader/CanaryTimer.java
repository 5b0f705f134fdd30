package org.bowline.update.leader;

import java.time.Duration;
import java.util.List;
import org.bowline.api.update.HostRollout;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.Rollout;

/**
 * Tracks whether the canary of a rollout has been healthy for long enough, as measured by this leader's clock. Used
 * only by the {@code bowline-update-lead} thread.
 */
final class CanaryTimer {
    private final Duration period;
    private final RolloutHosts hosts;
    private String attemptId = "";
    private boolean begun;
    private long since; // valid only once the timer has started
    private boolean hasElapsed;

    CanaryTimer(Duration period, RolloutHosts hosts) {
        this.period = period;
        this.hosts = hosts;
    }

    /** Returns whether the canary period had elapsed as of the last update. Once true, the result stays true. */
    boolean hasElapsed(Rollout run) {
        return run.isRollback() || (hasElapsed && name(run).equals(attemptId));
    }

    /**
     * Updates the timer and returns whether the canary period has ended. A canary that has stopped reporting may be
     * unhealthy, so the period does not end until it reports again. A rollback needs no canary period.
     */
    boolean update(Rollout run) {
        if (!name(run).equals(attemptId)) {
            attemptId = name(run);
            begun = false;
            hasElapsed = false;
        }
        List<HostRolloutValue> done = run.lanes().stream()
                .filter(lane -> lane.state() == HostRollout.State.DONE)
                .toList();
        if (done.isEmpty()) {
            begun = false;
        } else if (!begun) {
            begun = true;
            since = hosts.refreshedAt();
        }
        hasElapsed |= begun
                && hosts.refreshedAt() - since >= period.toNanos()
                && done.stream().anyMatch(lane -> hosts.reportedRecently(lane.host()));
        return hasElapsed(run);
    }

    private static String name(Rollout run) {
        return run.id() + "." + run.attempt();
    }
}
