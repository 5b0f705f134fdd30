package org.bowline.update.leader;

import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HealthReport;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.bowline.update.host.HostReport;

/** Whether each host is reachable and healthy, and what it reports. Safe for use by any thread; no call waits. */
public record HostStatuses(Presence presence, HostId self) {

    public boolean reachable(HostId host) {
        PresenceReport said = presence.heard().get(host);
        return host.equals(self) || said != null && said.reachable();
    }

    /** Whether it can be reached, can be updated, and does not complain of its health. */
    public boolean well(HostId host) {
        PresenceReport said = presence.heard().get(host);
        return reachable(host)
                && report(host).isPresent()
                && said != null
                && said.text(HealthReport.KEY)
                        .flatMap(text -> Json.parse(text, HealthReport.class))
                        .filter(health -> health.state() == HealthReport.State.UNHEALTHY)
                        .isEmpty();
    }

    public Optional<HostReport> report(HostId host) {
        return HostReport.of(presence.heard().get(host));
    }
}
