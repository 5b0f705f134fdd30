package org.bowline.rest.auth;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.bowline.api.rest.Accounts;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/tokens}: API tokens, each shown once, when it is made. */
@Component
@RoutePaths("/tokens")
public final class TokensRoutes implements Routes {
    private record Wanted(String name, String role, OptionalInt days) {}

    private final Accounts accounts;

    @Activate
    public TokensRoutes(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/tokens", Role.ADMIN, "Lists the API tokens, without their secrets.", this::list)
                        .returnsList(Accounts.TokenRow.class),
                Route.of("POST", "/tokens", Role.ADMIN, "Creates an API token, which is shown only once.", this::make)
                        .withBody(Wanted.class)
                        .returns(201, Accounts.NewToken.class),
                Route.of("DELETE", "/tokens/{id}", Role.ADMIN, "Revokes an API token.", this::remove));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(accounts.tokens()));
    }

    private void make(Exchange exchange) throws IOException {
        Wanted wanted = exchange.body(Wanted.class);
        exchange.respond(201, accounts.makeToken(wanted.name(), wanted.role(), wanted.days(), exchange.actor()));
    }

    private void remove(Exchange exchange) throws IOException {
        accounts.revokeToken(exchange.pathParameter("id"), exchange.actor());
    }
}
