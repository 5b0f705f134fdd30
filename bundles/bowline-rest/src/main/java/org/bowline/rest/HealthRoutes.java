package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/health}: whether this agent is ready. */
@Component
@RoutePaths("/health")
public final class HealthRoutes implements Routes {
    private record Health(boolean ready, String reason) {}

    private final Readiness readiness;

    @Activate
    public HealthRoutes(@Reference Readiness readiness) {
        this.readiness = readiness;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/health", Role.ANYONE, "Shows whether the agent is ready.", this::show)
                .returns(Health.class));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(new Health(readiness.ready(), readiness.reason()));
    }
}
