package org.bowline.rest;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Subscription;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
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

/**
 * Serves {@code /api/v1/link}, which links this host to another host or unlinks it. Linking requires the admin role,
 * because the group's admins become admins of this host.
 */
@Component
@RoutePaths("/link")
public final class LinkRoutes implements Routes, EventSource {
    private record TokenRequest(Optional<String> token) {
        @Override
        public String toString() {
            return "pasted token";
        }
    }

    private final Pairing pairing;

    @Activate
    public LinkRoutes(@Reference Pairing pairing) {
        this.pairing = pairing;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/link", Role.VIEWER, this::show)
                        .describedAs("Shows this host's leader and its recent link operations.")
                        .returns(LinkView.class),
                Route.of("POST", "/link", Role.ADMIN, this::link)
                        .describedAs(
                                "Links this host to the leader that generated the token. If it is already this host's"
                                        + " leader, the host reconnects at the leader's new address.")
                        .withBody(TokenRequest.class)
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .withDryRun(LinkPreview.class)
                        .returns(LinkView.Operation.class)
                        .returns(202, LinkView.Operation.class),
                Route.of("POST", "/link/preview", Role.ADMIN, this::preview)
                        .describedAs("Shows what linking would do, without changing anything.")
                        .withBody(TokenRequest.class)
                        .withDryRun(LinkPreview.class),
                Route.of("DELETE", "/link", Role.OPERATOR, this::unlink)
                        .describedAs("Unlinks this host from its leader.")
                        .withPlan()
                        .returns(204),
                Route.of("POST", "/link/identity", Role.ADMIN, this::newIdentity)
                        .describedAs("Generates a new key for a cloned host. Content, settings and users are kept.")
                        .withPlan()
                        .returns(204));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("link", Role.VIEWER, pairing.link()).withVolatile("leaderLostSeconds"));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return pairing.watch(changed);
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(pairing.link());
    }

    private void preview(Exchange exchange) throws IOException {
        exchange.respond(pairing.preview(token(exchange)));
    }

    private void link(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            preview(exchange);
            return;
        }
        Duration wait = WaitParameter.of(exchange);
        LinkView.Operation started = pairing.link(token(exchange), exchange.actor());
        LinkView.Operation now = WaitParameter.until(
                link -> link.status().finished(), pairing::watch, () -> findOperation(started.id()), started, wait);
        exchange.locateOperation(started.id());
        exchange.respond(now.status().finished() ? 200 : 202, now);
    }

    private static String token(Exchange exchange) throws IOException {
        return exchange.body(TokenRequest.class).token().orElse("");
    }

    private void unlink(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(pairing.plan(Pairing.Action.UNLINK, Optional.empty()));
        } else {
            pairing.unlink(exchange.approval(), exchange.actor());
        }
    }

    private void newIdentity(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(pairing.plan(Pairing.Action.NEW_IDENTITY, Optional.empty()));
        } else {
            pairing.newIdentity(exchange.approval(), exchange.actor());
        }
    }

    private Optional<LinkView.Operation> findOperation(String id) {
        return pairing.link().operations().stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst();
    }
}
