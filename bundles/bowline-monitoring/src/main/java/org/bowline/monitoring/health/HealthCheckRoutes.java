package org.bowline.monitoring.health;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.bowline.api.content.Catalog;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Reports this host's health checks at {@code /api/v1/health/checks} and as metrics. */
@Component(property = MetricSource.MODULE + "=monitoring")
@RoutePaths("/health/checks")
public final class HealthCheckRoutes implements Routes, MetricSource {
    private record Report(boolean ready, boolean healthy, List<HealthChecks.CheckResult> checks) {}

    private final HealthChecks checks;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Catalog catalog;

    @Reference(
            target = StartupProblem.STARTING_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> startingModule;

    @Activate
    public HealthCheckRoutes(@Reference HealthChecks checks) {
        this.checks = checks;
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
        List<HealthChecks.CheckResult> results =
                checks.run(exchange.query("tags").orElse("*"));
        boolean ready = startingModule == null && pairing != null && catalog != null; // or some checks are missing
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
