package org.bowline.update.leader;

import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HealthReport;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.bowline.update.host.HostReport;

/** Provides the reachability, health and update report of each host. Thread-safe and non-blocking. */
public record HostStatuses(Presence presence, HostId self) {

    public boolean reachable(HostId host) {
        PresenceReport status = presence.reports().get(host);
        return host.equals(self) || (status != null && status.reachable());
    }

    /** Returns whether the host is reachable, can be updated, and does not report itself as unhealthy. */
    public boolean healthy(HostId host) {
        PresenceReport status = presence.reports().get(host);
        return reachable(host)
                && report(host).isPresent()
                && status != null
                && status.text(HealthReport.KEY)
                        .flatMap(text -> Json.parse(text, HealthReport.class))
                        .filter(health -> health.state() == HealthReport.State.UNHEALTHY)
                        .isEmpty();
    }

    public Optional<HostReport> report(HostId host) {
        return HostReport.of(presence.reports().get(host));
    }
}
