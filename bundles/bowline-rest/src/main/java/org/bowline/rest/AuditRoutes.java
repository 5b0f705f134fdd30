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
 * Serves {@code /api/v1/audit}, which lists or exports the audit records of one host or all hosts, and
 * {@code /api/v1/audit/verify}, which checks that a host's audit log is intact.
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
                        .describedAs("Lists audit records, newest first. An empty page may not be the last one.")
                        .withQuery("host", "The host to query: self (the default), all, or a host id.")
                        .withQuery("most", "The maximum number of records, up to 1000. Default: 50, or all for jsonl.")
                        .withQuery("before", "Returns only older records. Use the 'next' value from the previous page.")
                        .withQuery("action", "Filters by action, such as link.join, or by module, such as link.")
                        .withQuery("actor", "Filters by the name of a user or an API token.")
                        .withQuery("outcome", "Filters by outcome: done, refused or failed.")
                        .withQuery(
                                "format",
                                "json (the default), or jsonl to download a file. The last line of the file"
                                        + " contains the 'missing' and 'next' fields.")
                        .returns(AuditSearch.Result.class)
                        .returns(200, "application/jsonl"),
                Route.of("GET", "/audit/verify", Role.OPERATOR, this::verify)
                        .describedAs("Verifies a host's audit log.")
                        .withQuery("host", "The id of the host to verify. Defaults to this host.")
                        .returns(AuditVerdict.class));
    }

    private void show(Exchange exchange) throws IOException {
        AuditQuery query = AuditQuery.of(exchange, identity.id());
        String format = exchange.query("format").orElse("json");
        switch (format) {
            case "json" -> exchange.respond(query.page(audit));
            case "jsonl" -> new AuditExport(audit, query).respond(exchange);
            default -> throw Exchange.invalid("The 'format' parameter must be json or jsonl");
        }
    }

    private void verify(Exchange exchange) throws IOException {
        Optional<String> requested = exchange.query("host").filter(host -> !host.equals("self"));
        HostId host = requested.isPresent() ? Exchange.hostId(requested.get()) : identity.id();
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
            throw new RefusedException(Refusal.PEER_UNREACHABLE, "The audit log of " + host + " could not be read", e);
        }
    }
}
