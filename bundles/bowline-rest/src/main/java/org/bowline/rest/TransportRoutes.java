package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.peers.Transports;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves {@code /api/v1/link/transport}: the transports that this host uses to reach other hosts, and the preferred
 * one. Changes are audited here, because the peers module is in a lower layer than the audit log.
 */
@Component
@RoutePaths("/link/transport")
public final class TransportRoutes implements Routes {
    private static final String ACTION = "transport.prefer";

    private record Preference(String preferred) {}

    private final Transports transports;
    private final SignInAudit records;

    @Activate
    public TransportRoutes(@Reference Transports transports, @Reference SignInAudit records) {
        this.transports = transports;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/link/transport", Role.VIEWER, this::show)
                        .describedAs("Shows the transports in use and the preferred one.")
                        .returns(Transports.View.class),
                Route.of("PUT", "/link/transport", Role.ADMIN, this::prefer)
                        .describedAs("Sets the preferred transport, such as ssh. Hosts stay linked.")
                        .withBody(Preference.class)
                        .returns(Transports.View.class));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(transports.view());
    }

    private void prefer(Exchange exchange) throws IOException {
        String preferred = exchange.body(Preference.class).preferred();
        String before = transports.offered().get(0);
        try {
            transports.prefer(preferred);
        } catch (RefusedException e) {
            records.record(AuditEvent.failed(exchange.actor(), ACTION, "", e));
            throw e;
        }
        if (!preferred.equals(before)) {
            String change = preferred + ", previously " + before;
            records.record(AuditEvent.done(exchange.actor(), ACTION, "", change));
        }
        show(exchange);
    }
}
