package org.bowline.jointokens;

import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/join-tokens}: lists, creates and revokes join tokens. */
@Component
@RoutePaths("/join-tokens")
public final class JoinTokensRoutes implements Routes {
    private record JoinTokenRequest(String name, Integer hours, Integer uses) {}

    private final JoinTokens tokens;

    @Activate
    public JoinTokensRoutes(@Reference JoinTokens tokens) {
        this.tokens = tokens;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/join-tokens", Role.ADMIN, this::list)
                        .describedAs("Lists the join tokens, without their secrets.")
                        .returnsList(JoinTokens.Row.class),
                Route.of("POST", "/join-tokens", Role.ADMIN, this::create)
                        .describedAs(
                                "Creates a join token. Its secret is shown once. An unlinked host becomes a leader.")
                        .withBody(JoinTokenRequest.class)
                        .returns(201, JoinTokens.Created.class),
                Route.of("DELETE", "/join-tokens/{name}", Role.ADMIN, this::revoke)
                        .describedAs("Revokes a join token. Hosts that used it stay linked."));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(tokens.list()));
    }

    private void create(Exchange exchange) throws IOException {
        JoinTokenRequest request = exchange.body(JoinTokenRequest.class);
        exchange.respond(201, tokens.create(request.name(), request.hours(), request.uses(), exchange.actor()));
    }

    private void revoke(Exchange exchange) throws IOException {
        tokens.revoke(exchange.pathParameter("name"), exchange.actor());
    }
}
