package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.peers.Transports;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/link/transport}: over which transports this host talks with others, and which one it prefers. A change
 * is recorded here, because the module of transports is in a lower layer than the audit.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/link/transport")
public final class TransportServlet extends ApiServlet {
    private static final String ACTION = "transport.prefer";

    private record Wanted(@Nullable String preferred) {}

    private final Transports transports;
    private final SignInAudit records;

    @Activate
    public TransportServlet(@Reference Transports transports, @Reference SignInAudit records) {
        this.transports = transports;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/link/transport", Role.VIEWER, this::show),
                Route.of("PUT", "/link/transport", Role.ADMIN, this::prefer).withBody());
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(transports.view());
    }

    private void prefer(Exchange exchange) throws IOException {
        String preferred = exchange.body(Wanted.class).preferred();
        if (preferred == null) {
            throw Exchange.invalid("preferred is missing: it names a transport, such as ssh");
        }
        String before = transports.offered().get(0);
        try {
            transports.prefer(preferred);
        } catch (RefusedException e) {
            String cause = e.refusal().code();
            records.record(AuditEvent.refused(exchange.actor(), ACTION, "", cause, e.detail()));
            throw e;
        }
        if (!preferred.equals(before)) {
            String change = preferred + ", before it " + before;
            records.record(AuditEvent.done(exchange.actor(), ACTION, "", change));
        }
        show(exchange);
    }
}
