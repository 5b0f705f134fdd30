package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/join-tokens}: the tokens by which new hosts link themselves. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/join-tokens", "/join-tokens/*"})
public final class JoinTokensServlet extends ApiServlet {
    private record WantedJoinToken(
            @Nullable String name,
            @Nullable Integer hours,
            @Nullable Integer uses) {}

    private final JoinTokens tokens;

    @Activate
    public JoinTokensServlet(@Reference JoinTokens tokens) {
        this.tokens = tokens;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/join-tokens", Role.ADMIN, this::list),
                Route.of("POST", "/join-tokens", Role.ADMIN, this::create).withBody(),
                Route.of("DELETE", "/join-tokens/{name}", Role.ADMIN, this::revoke));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(tokens.list()));
    }

    private void create(Exchange exchange) throws IOException {
        WantedJoinToken wanted = exchange.body(WantedJoinToken.class);
        if (wanted.name() == null || wanted.hours() == null || wanted.uses() == null) {
            throw Exchange.invalid("A join token needs name, hours and uses");
        }
        exchange.answer(
                HttpServletResponse.SC_CREATED,
                tokens.create(wanted.name(), wanted.hours(), wanted.uses(), exchange.actor()));
    }

    private void revoke(Exchange exchange) throws IOException {
        tokens.revoke(exchange.value("name"), exchange.actor());
        exchange.done();
    }
}
