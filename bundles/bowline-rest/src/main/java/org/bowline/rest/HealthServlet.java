package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.api.monitoring.HealthChecks;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Client;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/health}: whether this agent is ready, and its checks; {@code /api/v1/openapi.yaml}: the description of
 * this API.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/health", "/openapi.yaml"})
public final class HealthServlet extends ApiServlet {
    private record Health(boolean ready, String reason) {}

    private record CheckedHealth(
            boolean ready, String reason, boolean healthy, List<HealthChecks.CheckResult> checks) {}

    private final ModuleServices services;

    @Activate
    public HealthServlet(@Reference ModuleServices services) {
        this.services = services;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/health", Role.ANYONE, this::health),
                Route.of("GET", "/openapi.yaml", Role.ANYONE, this::openapi));
    }

    /** It answers while nobody can sign in: then people look here for the reason. */
    @Override
    protected Client withoutFilter(HttpServletRequest request) {
        return Client.ANONYMOUS;
    }

    private void health(Exchange exchange) throws IOException {
        Optional<String> tags = exchange.query("tags");
        if (tags.isPresent()) {
            check(exchange, tags.get());
        } else {
            exchange.answer(new Health(services.ready(), services.reason()));
        }
    }

    /** Checks take time, and their reasons name files and addresses: strangers may not run them. */
    private void check(Exchange exchange, String tags) throws IOException {
        exchange.client().require(Role.VIEWER);
        HealthChecks checks = services.health;
        if (checks == null) {
            throw StartupProblem.refusal(services.installer, "What runs health checks");
        }
        boolean ready = services.ready();
        List<HealthChecks.CheckResult> results = checks.run(tags);
        boolean healthy = ready && results.stream().allMatch(HealthChecks.CheckResult::healthy);
        exchange.answer(healthy ? 200 : 503, new CheckedHealth(ready, services.reason(), healthy, results));
    }

    private void openapi(Exchange exchange) throws IOException {
        try (InputStream in = HealthServlet.class.getResourceAsStream("/openapi.yaml")) {
            if (in == null) {
                throw new RefusedException(Refusal.NOT_FOUND, "This build has no openapi.yaml");
            }
            byte[] yaml = in.readAllBytes();
            exchange.response().setContentType("application/yaml; charset=utf-8");
            exchange.answer(new ByteArrayInputStream(yaml), yaml.length);
        }
    }
}
