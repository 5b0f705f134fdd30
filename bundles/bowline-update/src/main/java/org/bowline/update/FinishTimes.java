package org.bowline.update;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.bowline.api.identity.HostId;
import org.bowline.update.state.Rollout;

/** When the hosts of the current rollout were first seen to have finished, until the leader records it. Thread-safe. */
final class FinishTimes {
    private final Map<HostId, Instant> times = new HashMap<>();
    private String attempt = "";

    synchronized Instant firstSeen(Rollout run, HostId host) {
        String current = run.id() + "/" + run.attempt();
        if (!current.equals(attempt)) {
            attempt = current;
            times.clear();
        }
        return times.computeIfAbsent(host, _ -> Instant.now());
    }
}
