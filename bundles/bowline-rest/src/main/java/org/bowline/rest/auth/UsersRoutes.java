package org.bowline.rest.auth;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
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

/**
 * Serves {@code /api/v1/users}, {@code /sessions} and {@code /tokens}: the users, active sessions and API tokens of
 * this host.
 */
@Component
@RoutePaths({"/users", "/sessions", "/tokens"})
public final class UsersRoutes implements Routes {
    private record NewUser(String name, String role, Optional<String> scope, String password) {
        @Override
        public String toString() {
            return "user " + name;
        }
    }

    private record NewRole(String role) {}

    private record TokenRequest(String name, String role, OptionalInt days) {}

    private record NewPassword(String password) {
        @Override
        public String toString() {
            return "new password";
        }
    }

    private final Accounts accounts;

    @Activate
    public UsersRoutes(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/users", Role.ADMIN, this::list)
                        .describedAs("Lists the users who can sign in on this host.")
                        .returnsList(Accounts.UserRow.class),
                Route.of("POST", "/users", Role.ADMIN, this::add)
                        .describedAs("Adds a user. The scope is 'host' (the default) or 'site'.")
                        .withBody(NewUser.class),
                Route.of("PUT", "/users/{name}/role", Role.ADMIN, this::changeRole)
                        .describedAs("Changes a user's role and ends their sessions.")
                        .withBody(NewRole.class),
                Route.of("PUT", "/users/{name}/password", Role.ADMIN, this::resetPassword)
                        .describedAs("Resets a user's password and ends their sessions.")
                        .withBody(NewPassword.class),
                Route.of(
                                "DELETE",
                                "/users/{name}",
                                Role.ADMIN,
                                exchange -> accounts.removeUser(exchange.pathParameter("name"), exchange.actor()))
                        .describedAs("Removes a user. The last admin cannot be removed."),
                Route.of("GET", "/sessions", Role.ADMIN, this::listSessions)
                        .describedAs("Lists the sessions on this host.")
                        .returnsList(Accounts.SessionRow.class),
                Route.of("DELETE", "/sessions/{id}", Role.ADMIN, this::endSession)
                        .describedAs("Ends a session."),
                Route.of("GET", "/tokens", Role.ADMIN, this::listTokens)
                        .describedAs("Lists the API tokens, without their secrets.")
                        .returnsList(Accounts.TokenRow.class),
                Route.of("POST", "/tokens", Role.ADMIN, this::addToken)
                        .describedAs("Creates an API token, which is shown only once.")
                        .withBody(TokenRequest.class)
                        .returns(201, Accounts.NewToken.class),
                Route.of("DELETE", "/tokens/{id}", Role.ADMIN, this::revokeToken)
                        .describedAs("Revokes an API token."));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(accounts.users()));
    }

    private void add(Exchange exchange) throws IOException {
        NewUser user = exchange.body(NewUser.class);
        String scope = user.scope().orElse("host");
        if (!scope.equals("host") && !scope.equals("site")) {
            throw Exchange.invalid("The 'scope' field must be 'host' or 'site'");
        }
        accounts.addUser(
                user.name(), user.role(), scope.equals("site"), user.password().toCharArray(), exchange.actor());
    }

    private void changeRole(Exchange exchange) throws IOException {
        String role = exchange.body(NewRole.class).role();
        accounts.changeRole(exchange.pathParameter("name"), role, exchange.actor());
    }

    private void resetPassword(Exchange exchange) throws IOException {
        String password = exchange.body(NewPassword.class).password();
        accounts.resetPassword(exchange.pathParameter("name"), password.toCharArray(), exchange.actor());
    }

    private void listSessions(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(accounts.sessions()));
    }

    private void endSession(Exchange exchange) throws IOException {
        accounts.endSession(exchange.pathParameter("id"), exchange.actor());
    }

    private void listTokens(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(accounts.tokens()));
    }

    private void addToken(Exchange exchange) throws IOException {
        TokenRequest request = exchange.body(TokenRequest.class);
        exchange.respond(201, accounts.createToken(request.name(), request.role(), request.days(), exchange.actor()));
    }

    private void revokeToken(Exchange exchange) throws IOException {
        accounts.revokeToken(exchange.pathParameter("id"), exchange.actor());
    }
}
