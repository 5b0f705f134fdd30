package org.bowline.rest.auth;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.bowline.api.rest.Accounts;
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

/** {@code /api/v1/tokens}: API tokens, each shown once, when it is made. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/tokens", "/tokens/*"})
public final class TokensServlet extends ApiServlet {
    private record Wanted(
            @Nullable String name,
            @Nullable String role,
            @Nullable Integer days) {}

    private final Accounts accounts;

    @Activate
    public TokensServlet(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/tokens", Role.ADMIN, this::list),
                Route.of("POST", "/tokens", Role.ADMIN, this::make).withBody(),
                Route.of("DELETE", "/tokens/{id}", Role.ADMIN, this::remove));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(accounts.tokens()));
    }

    private void make(Exchange exchange) throws IOException {
        Wanted wanted = exchange.body(Wanted.class);
        if (wanted.name() == null || wanted.role() == null) {
            throw Exchange.invalid("A token has name and role");
        }
        OptionalInt days = wanted.days() == null ? OptionalInt.empty() : OptionalInt.of(wanted.days());
        exchange.answer(
                HttpServletResponse.SC_CREATED,
                accounts.makeToken(wanted.name(), wanted.role(), days, exchange.actor()));
    }

    private void remove(Exchange exchange) throws IOException {
        accounts.revokeToken(exchange.value("id"), exchange.actor());
        exchange.done();
    }
}
