package org.bowline.monitoring.health;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.Readiness;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports this host's health checks at {@code /api/v1/health/checks} and as metrics. */
@Component(property = MetricSource.MODULE + "=monitoring")
@RoutePaths("/health/checks")
public final class HealthCheckRoutes implements Routes, MetricSource {
    private record Report(boolean ready, boolean healthy, List<HealthChecks.CheckResult> checks) {}

    private final HealthChecks checks;
    private final Readiness readiness;

    @Activate
    public HealthCheckRoutes(@Reference HealthChecks checks, @Reference Readiness readiness) {
        this.checks = checks;
        this.readiness = readiness;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/health/checks", Role.VIEWER, this::run)
                .describedAs("Runs health checks on this host.")
                .withQuery("tags", "Comma-separated names or tags. Prefix one with - to exclude it. Default: all.")
                .returns(Report.class)
                .returns(503, Report.class));
    }

    private void run(Exchange exchange) throws IOException {
        boolean ready = readiness.ready(); // Read first, because checks are missing until the agent is ready.
        List<HealthChecks.CheckResult> results =
                checks.run(exchange.query("tags").orElse("*"));
        boolean healthy = ready && results.stream().allMatch(HealthChecks.CheckResult::healthy);
        exchange.respond(healthy ? 200 : 503, new Report(ready, healthy, results));
    }

    @Override
    public void collect(Metrics out) throws IOException {
        Map<String, Integer> passed = new TreeMap<>();
        checks.run("*").forEach(result -> passed.merge(result.name(), result.healthy() ? 1 : 0, Math::min));
        passed.forEach((check, value) ->
                out.gauge("bowline_health_check_ok", "Whether this health check passes.", value, "check", check));
    }
}
