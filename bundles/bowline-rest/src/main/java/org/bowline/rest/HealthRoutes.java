package org.bowline.rest;

import java.util.List;
import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.bowline.api.content.Catalog;
import org.bowline.api.group.Group;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.monitoring.Readiness;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Reports whether the agent has started and can link and store content, and serves {@code /api/v1/health}. Thread-safe.
 */
@Component
@RoutePaths("/health")
public final class HealthRoutes implements Readiness, Routes {
    /** @param outage whether a site check reports an outage. It has no details, because anyone can read it */
    private record Health(boolean ready, String reason, boolean outage) {}

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Group group;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Catalog catalog;

    @Reference(
            target = StartupProblem.INSTALLER_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> installer;

    /** Pairing and the catalog may be the first of the services that a starting module activates. */
    @Reference(
            target = StartupProblem.STARTING_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> startingModule;

    @Reference(
            target = "(" + SiteCheck.COMBINED + "=true)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile SiteCheck site;

    @Override
    public List<Route> routes() {
        return List.of(Route.of(
                        "GET",
                        "/health",
                        Role.ANYONE,
                        exchange -> exchange.respond(new Health(ready(), reason(), outage())))
                .describedAs("Shows whether the agent is ready, and whether the site has an outage.")
                .returns(Health.class));
    }

    @Override
    public boolean ready() {
        return startingModule == null && group != null && pairing != null && catalog != null;
    }

    private boolean outage() {
        SiteCheck check = site;
        return check != null && check.problems().stream().anyMatch(SiteCheck.Finding::outage);
    }

    /** Returns a human-readable reason why this host is not ready, or an empty string if it is ready. */
    private String reason() {
        String problem = StartupProblem.description(installer);
        if (ready() || !problem.isEmpty()) {
            return problem;
        }
        return StartupProblem.isUpdating(installer) ? "The agent is being updated" : "The agent is starting";
    }
}
