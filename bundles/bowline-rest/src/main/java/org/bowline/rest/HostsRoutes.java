package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.spi.monitoring.Readiness;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/hosts}: the table of linked hosts, and actions on a single host. */
@Component
@RoutePaths("/hosts")
public final class HostsRoutes implements Routes, EventSource {
    private record AddressChange(List<String> addresses) {}

    private final Pairing pairing;
    private final Readiness readiness;

    @Activate
    public HostsRoutes(@Reference Pairing pairing, @Reference Readiness readiness) {
        this.pairing = pairing;
        this.readiness = readiness;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/hosts", Role.VIEWER, this::list)
                        .describedAs("Lists the linked hosts.")
                        .returns(RestViews.Hosts.class),
                Route.of("GET", "/hosts/{id}", Role.VIEWER, this::show)
                        .describedAs("Shows a linked host.")
                        .returns(HostRow.class),
                Route.of("PATCH", "/hosts/{id}", Role.OPERATOR, this::change)
                        .describedAs("Always refused, because each host determines its own addresses.")
                        .withBody(AddressChange.class),
                Route.of("DELETE", "/hosts/{id}", Role.OPERATOR, this::remove)
                        .describedAs("Unlinks a follower. Send the request to a leader or to the follower itself.")
                        .withQuery("forget", "If true, the leader removes an unreachable follower.")
                        .withPlan()
                        .returns(204),
                Route.of("POST", "/hosts/{id}/check", Role.OPERATOR, this::check)
                        .describedAs("Checks whether this host can reach each of another host's addresses.")
                        .withQuery(
                                "address",
                                "A new IP address to try instead. If the host responds there, the two hosts reconnect."
                                        + " Requires the admin role.")
                        .returns(ReachabilityCheck.class));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("hosts", Role.VIEWER, hosts()).withVolatile("lastContact", "resources"));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return pairing.watch(changed);
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(hosts());
    }

    private RestViews.Hosts hosts() {
        return new RestViews.Hosts(pairing.hosts(), readiness.ready());
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(row(exchange.host("id")));
    }

    private void check(Exchange exchange) throws IOException {
        Optional<String> address = exchange.query("address");
        if (address.isPresent()) {
            exchange.require(Role.ADMIN);
        }
        exchange.respond(pairing.check(exchange.host("id"), address));
    }

    /** Each host determines its own addresses, so the pairing module always refuses this request and explains why. */
    private void change(Exchange exchange) throws IOException {
        pairing.changeAddresses(
                exchange.host("id"), exchange.body(AddressChange.class).addresses(), exchange.actor());
    }

    /** Unlinks or forgets a host. A leader can unlink any follower; a follower can unlink only itself. */
    private void remove(Exchange exchange) throws IOException {
        boolean forget = exchange.flag("forget");
        HostRow row = row(exchange.host("id"));
        if (exchange.dryRun()) {
            Pairing.Action action = forget ? Pairing.Action.FORGET : Pairing.Action.UNLINK;
            boolean itself = row.self() && !forget;
            exchange.respond(pairing.plan(action, itself ? Optional.empty() : Optional.of(row.id())));
        } else if (forget) {
            pairing.forget(row.id(), exchange.approval(), exchange.actor());
        } else if (row.self()) {
            pairing.unlink(exchange.approval(), exchange.actor());
        } else {
            pairing.unlink(row.id(), exchange.approval(), exchange.actor());
        }
    }

    private HostRow row(HostId id) throws RefusedException {
        return pairing.hosts().stream()
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.HOST_UNKNOWN, "No linked host has the id " + id));
    }
}
