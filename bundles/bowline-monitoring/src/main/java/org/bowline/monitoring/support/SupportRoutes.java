package org.bowline.monitoring.support;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves an agent's log at {@code /api/v1/logs/<id>} and support bundles at {@code /api/v1/support-bundle}. */
@Component
@RoutePaths({"/logs", "/support-bundle"})
public final class SupportRoutes implements Routes {
    private final Diagnostics diagnostics;
    private final Identity identity;

    @Activate
    public SupportRoutes(@Reference Diagnostics diagnostics, @Reference Identity identity) {
        this.diagnostics = diagnostics;
        this.identity = identity;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/logs/{id}", Role.OPERATOR, this::logs)
                        .describedAs("Shows a host's agent log, with secrets masked. Use 'self' for this host."
                                + " A follower can show only its own log.")
                        .withQuery("lines", "The number of lines, up to 1000. Default: 100.")
                        .withQuery("after", "The cursor from an earlier response, to get only newer lines.")
                        .returns(LogPage.class),
                Route.of("GET", "/support-bundle", Role.ADMIN, this::bundle)
                        .describedAs("Downloads logs and state, with secrets masked.")
                        .withQuery("host", "The host to include: self (the default), all, or a host id.")
                        .returns(200, "application/zip"),
                Route.of("GET", "/support-bundle/plan", Role.ADMIN, this::plan)
                        .describedAs("Lists what a support bundle would contain.")
                        .withQuery("host", "The host to include: self (the default), all, or a host id.")
                        .returns(SupportPlan.class));
    }

    private void logs(Exchange exchange) throws IOException {
        exchange.respond(diagnostics.logs(
                host(exchange.pathParameter("id")),
                exchange.number("lines", 100, LogPage.MAX_LINES),
                exchange.query("after").orElse("")));
    }

    private HostId host(String id) throws RefusedException {
        return id.equals("self") ? identity.id() : Exchange.hostId(id);
    }

    private Optional<HostId> requestedHost(Exchange exchange) throws RefusedException {
        String id = exchange.query("host").orElse("self");
        return id.equals("all") ? Optional.empty() : Optional.of(host(id));
    }

    private void plan(Exchange exchange) throws IOException {
        exchange.respond(diagnostics.plan(requestedHost(exchange)));
    }

    /** Streams the archive, so that the download works even if the disk is full. */
    private void bundle(Exchange exchange) throws IOException {
        Optional<HostId> host = requestedHost(exchange);
        diagnostics.plan(host); // refuse before the download headers are set
        exchange.setHeader("Content-Disposition", "attachment; filename=\"bowline-support.zip\"");
        exchange.stream("application/zip", out -> diagnostics.write(host, out, exchange.actor()));
    }
}
