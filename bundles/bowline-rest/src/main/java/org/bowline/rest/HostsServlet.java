package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.ActionPlan;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.update.Updates;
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
 * {@code /api/v1/hosts}: the table of linked hosts, what can be done with one of them, and what runs on it. It outlives
 * the module of updates.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/hosts", "/hosts/*"})
public final class HostsServlet extends ApiServlet {
    private record Wanted(@Nullable List<@Nullable String> addresses) {}

    private final Pairing pairing;
    private final ModuleServices services;

    @Activate
    public HostsServlet(@Reference Pairing pairing, @Reference ModuleServices services) {
        this.pairing = pairing;
        this.services = services;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/hosts", Role.VIEWER, this::list),
                Route.of("GET", "/hosts/{id}", Role.VIEWER, this::show),
                Route.of("PATCH", "/hosts/{id}", Role.OPERATOR, this::change).withBody(),
                Route.of("DELETE", "/hosts/{id}", Role.OPERATOR, this::remove)
                        .withQuery("forget")
                        .withDryRun(),
                Route.of("GET", "/hosts/{id}/bundles", Role.VIEWER, this::bundles),
                Route.of("POST", "/hosts/{id}/check", Role.OPERATOR, this::check));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(new RestViews.Hosts(pairing.hosts(), services.ready()));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(row(exchange.host("id")));
    }

    /** Addresses are the host's own: pairing refuses every change with the rule. */
    private void change(Exchange exchange) throws IOException {
        HostId host = exchange.host("id");
        List<String> addresses = exchange.body(Wanted.class).addresses();
        if (addresses == null || addresses.stream().anyMatch(Objects::isNull)) {
            throw Exchange.invalid("A change of a host has addresses, a list of texts");
        }
        pairing.changeAddresses(host, addresses, exchange.actor());
        exchange.done();
    }

    /** Unlinks a host, on a leader a follower, on a follower itself; or forgets it. */
    private void remove(Exchange exchange) throws IOException {
        boolean forget = exchange.flag("forget");
        HostRow row = row(exchange.host("id"));
        if (exchange.dryRun()) {
            ActionPlan.Action action = forget ? ActionPlan.Action.FORGET : ActionPlan.Action.UNLINK;
            boolean itself = row.self() && !forget;
            exchange.answer(pairing.plan(action, itself ? Optional.empty() : Optional.of(row.id())));
            return;
        }
        if (forget) {
            pairing.forget(row.id(), exchange.actor());
        } else if (row.self()) {
            pairing.unlink(exchange.actor());
        } else {
            pairing.unlink(row.id(), exchange.actor());
        }
        exchange.done();
    }

    private void check(Exchange exchange) throws IOException {
        exchange.answer(pairing.check(exchange.host("id")));
    }

    private void bundles(Exchange exchange) throws IOException {
        HostId host = exchange.host("id");
        Updates updates = services.updates;
        if (updates == null) {
            throw new RefusedException(Refusal.STARTING, "The module of updates is not there yet");
        }
        exchange.answer(updates.inventory(host));
    }

    private HostRow row(HostId id) throws RefusedException {
        return pairing.hosts().stream()
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.HOST_UNKNOWN, "No linked host has the id " + id));
    }
}
