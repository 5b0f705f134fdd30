package org.bowline.monitoring.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.peers.HealthCheck;
import org.bowline.spi.monitoring.SiteCheck;

/**
 * The check {@code site}, which fails during an outage. It must never be registered as a service, because it would then
 * make this host unhealthy and stop rollouts.
 */
record SiteHealth(List<SiteCheck.Finding> problems) implements HealthCheck {
    @Override
    public String name() {
        return "site";
    }

    @Override
    public Optional<Reason> problem() {
        List<Reason> outages = problems.stream()
                .filter(SiteCheck.Finding::outage)
                .map(SiteCheck.Finding::reason)
                .toList();
        String reasons = outages.stream().map(Reason::detail).collect(Collectors.joining("; "));
        return outages.stream().findFirst().map(first -> new Reason(reasons, first.fix()));
    }
}
