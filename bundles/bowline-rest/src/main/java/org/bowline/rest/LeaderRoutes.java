package org.bowline.rest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.TokenView;
import org.bowline.api.plan.Plan;
import org.bowline.rest.http.ServletExchange;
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
 * Serves {@code /api/v1/leader}: starts and stops token generation, shows the current pairing token, and handles
 * takeovers after the leader is lost.
 */
@Component
@RoutePaths("/leader")
public final class LeaderRoutes implements Routes, EventSource {
    private final Pairing pairing;

    @Activate
    public LeaderRoutes(@Reference Pairing pairing) {
        this.pairing = pairing;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/leader",
                                Role.VIEWER,
                                exchange -> exchange.respond(RestViews.leader(leader(exchange), exchange.role())))
                        .describedAs("Shows whether this host is a leader. Viewers do not see the token.")
                        .returns(LeaderView.class),
                Route.of("POST", "/leader", Role.OPERATOR, this::start)
                        .describedAs("Starts token generation.")
                        .returns(LeaderView.class),
                Route.of("DELETE", "/leader", Role.OPERATOR, this::stop)
                        .describedAs("Stops token generation.")
                        .returns(LeaderView.class)
                        .withPlan(),
                Route.of("POST", "/leader/takeover", Role.ADMIN, this::takeOver)
                        .describedAs("Makes this host the leader if the previous leader was lost or challenged.")
                        .returns(LeaderView.class)
                        .withPlan(),
                Route.of("POST", "/leader/yield", Role.ADMIN, this::yield)
                        .describedAs(
                                "Follows the host that took over. Changes that only this host accepted are set aside.")
                        .returns(LinkView.class)
                        .withPlan(),
                Route.of("GET", "/leader/token", Role.OPERATOR, exchange -> exchange.respond(token(exchange)))
                        .describedAs("Shows the pairing token, renewing it first if it is about to expire.")
                        .returns(TokenView.class),
                Route.of("GET", "/leader/token.txt", Role.OPERATOR, this::text)
                        .describedAs("Shows the pairing token as one line of plain text.")
                        .returns(200, "text/plain"),
                Route.of("GET", "/leader/token.svg", Role.OPERATOR, this::qrCode)
                        .describedAs("Shows the current token as a QR code.")
                        .returns(200, "image/svg+xml"));
    }

    @Override
    public List<EventTopic> topics() {
        LeaderView now = pairing.leader();
        // The UI runs the token's countdown itself, so an event is sent only when the token changes.
        Object state = List.of(RestViews.leader(now, Role.VIEWER), now.token().map(TokenView::text));
        return List.of(EventTopic.of("leader", Role.VIEWER, state)
                .withView(to -> RestViews.leader(pairing.leader(to.reachedAt()), to.role())));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return pairing.watch(changed);
    }

    private void start(Exchange exchange) throws IOException {
        pairing.startLeading(exchange.actor());
        exchange.respond(leader(exchange));
    }

    private void stop(Exchange exchange) throws IOException {
        exchange.respond(
                exchange.dryRun()
                        ? plan(Pairing.Action.STOP_LEADING)
                        : pairing.stopLeading(exchange.approval(), exchange.actor()));
    }

    private void takeOver(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(plan(Pairing.Action.TAKE_OVER));
            return;
        }
        pairing.takeOver(exchange.approval(), exchange.actor());
        exchange.respond(leader(exchange));
    }

    private void yield(Exchange exchange) throws IOException {
        exchange.respond(
                exchange.dryRun() ? plan(Pairing.Action.YIELD) : pairing.yield(exchange.approval(), exchange.actor()));
    }

    private Plan plan(Pairing.Action action) throws IOException {
        return pairing.plan(action, Optional.empty());
    }

    private void text(Exchange exchange) throws IOException {
        byte[] line = (token(exchange).text() + "\n").getBytes(StandardCharsets.US_ASCII);
        exchange.respond("text/plain; charset=utf-8", line);
    }

    /** Never renews the token, because the QR code must match the token that is displayed next to it. */
    private void qrCode(Exchange exchange) throws IOException {
        TokenView token = leader(exchange)
                .token()
                .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "This host has no current pairing token"));
        byte[] svg = QrPicture.svg(token.text()).getBytes(StandardCharsets.US_ASCII);
        exchange.respond("image/svg+xml", svg);
    }

    private LeaderView leader(Exchange exchange) {
        return pairing.leader(ServletExchange.of(exchange).reachedAt());
    }

    private TokenView token(Exchange exchange) throws RefusedException {
        return pairing.token(ServletExchange.of(exchange).reachedAt());
    }
}
