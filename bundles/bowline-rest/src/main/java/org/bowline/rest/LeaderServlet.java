package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.pairing.ActionPlan;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.TokenView;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/leader}: starts and stops token generation, shows the token that is good now, and decides who leads
 * after the leader was lost.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/leader", "/leader/*"})
public final class LeaderServlet extends ApiServlet {
    private final Pairing pairing;

    @Activate
    public LeaderServlet(@Reference Pairing pairing) {
        this.pairing = pairing;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/leader", Role.VIEWER, this::show),
                Route.of("POST", "/leader", Role.OPERATOR, this::start),
                Route.of("DELETE", "/leader", Role.OPERATOR, this::stop).withDryRun(),
                Route.of("POST", "/leader/takeover", Role.ADMIN, this::takeOver).withDryRun(),
                Route.of("POST", "/leader/yield", Role.ADMIN, this::yield).withDryRun(),
                Route.of("GET", "/leader/token", Role.OPERATOR, this::token),
                Route.of("GET", "/leader/token.txt", Role.OPERATOR, this::text),
                Route.of("GET", "/leader/token.svg", Role.OPERATOR, this::picture));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(RestViews.leader(leader(exchange), exchange.client().role()));
    }

    private void start(Exchange exchange) throws IOException {
        pairing.startLeading(exchange.actor());
        exchange.answer(leader(exchange));
    }

    private void stop(Exchange exchange) throws IOException {
        exchange.answer(
                exchange.dryRun() ? plan(ActionPlan.Action.STOP_LEADING) : pairing.stopLeading(exchange.actor()));
    }

    private void takeOver(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.answer(plan(ActionPlan.Action.TAKE_OVER));
            return;
        }
        pairing.takeOver(exchange.actor());
        exchange.answer(leader(exchange));
    }

    private void yield(Exchange exchange) throws IOException {
        exchange.answer(exchange.dryRun() ? plan(ActionPlan.Action.YIELD) : pairing.yield(exchange.actor()));
    }

    private ActionPlan plan(ActionPlan.Action action) throws IOException {
        return pairing.plan(action, Optional.empty());
    }

    private void token(Exchange exchange) throws IOException {
        exchange.answer(shown(exchange));
    }

    private void text(Exchange exchange) throws IOException {
        byte[] line = (shown(exchange).text() + "\n").getBytes(StandardCharsets.US_ASCII);
        exchange.response().setContentType("text/plain; charset=utf-8");
        exchange.response().getOutputStream().write(line);
    }

    /** The token that the page shows beside it, so this never makes a new one. */
    private void picture(Exchange exchange) throws IOException {
        TokenView shown = leader(exchange)
                .token()
                .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "No token is shown on this host"));
        byte[] svg = QrPicture.svg(shown.text()).getBytes(StandardCharsets.US_ASCII);
        exchange.response().setContentType("image/svg+xml");
        exchange.response().getOutputStream().write(svg);
    }

    private LeaderView leader(Exchange exchange) {
        return pairing.leader(exchange.reachedAt());
    }

    private TokenView shown(Exchange exchange) throws RefusedException {
        return pairing.token(exchange.reachedAt());
    }
}
