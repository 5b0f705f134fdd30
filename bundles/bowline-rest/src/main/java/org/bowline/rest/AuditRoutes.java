package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditSearch;
import org.bowline.api.audit.AuditVerdict;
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

/**
 * {@code /api/v1/audit}: what was done and refused, on this host or on all, a page or everything;
 * {@code /api/v1/audit/verify}: whether a host's log is whole.
 */
@Component
@RoutePaths("/audit")
public final class AuditRoutes implements Routes {
    private final Audit audit;
    private final Identity identity;

    @Activate
    public AuditRoutes(@Reference Audit audit, @Reference Identity identity) {
        this.audit = audit;
        this.identity = identity;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/audit", Role.OPERATOR, this::show)
                        .describedAs("Lists audit records, newest first. A page may be empty and still have a next.")
                        .withQuery("host", "self (the default), all, or the id of a host.")
                        .withQuery("most", "How many records, at most 1000; by default 50, or all with jsonl.")
                        .withQuery("before", "Only older records: the next of the previous page.")
                        .withQuery("action", "An action such as link.join, or a module such as link.")
                        .withQuery("actor", "The name of a user or an API token.")
                        .withQuery("outcome", "Only records with this outcome.")
                        .withQuery("format", "json, or jsonl for a file whose last line has missing and next.")
                        .returns(AuditSearch.Result.class)
                        .returns(200, "application/jsonl"),
                Route.of("GET", "/audit/verify", Role.OPERATOR, this::verify)
                        .describedAs("Verifies a host's audit log.")
                        .withQuery("host", "The id of a host; this host by default.")
                        .returns(AuditVerdict.class));
    }

    private void show(Exchange exchange) throws IOException {
        AuditQuery query = AuditQuery.of(exchange, identity.id());
        String format = exchange.query("format").orElse("json");
        switch (format) {
            case "json" -> exchange.respond(query.page(audit));
            case "jsonl" -> new AuditExport(audit, query).respond(exchange);
            default -> throw Exchange.invalid("format is another than json or jsonl");
        }
    }

    private void verify(Exchange exchange) throws IOException {
        Optional<String> asked = exchange.query("host").filter(host -> !host.equals("self"));
        HostId host = asked.isPresent() ? Exchange.hostId(asked.get()) : identity.id();
        exchange.respond(verdict(host));
    }

    private AuditVerdict verdict(HostId host) throws IOException {
        try {
            return audit.verify(host);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            if (host.equals(identity.id())) {
                throw e;
            }
            throw new RefusedException(Refusal.PEER_UNREACHABLE, "The log of " + host + " could not be read", e);
        }
    }
}
