package org.bowline.rest.auth;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.bowline.api.RefusedException;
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

/** {@code /api/v1/users} and {@code /api/v1/sessions}: who can sign in on this host, and who is signed in. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/users", "/users/*", "/sessions", "/sessions/*"})
public final class UsersServlet extends ApiServlet {
    private record NewUser(
            @Nullable String name,
            @Nullable String role,
            @Nullable String scope,
            @Nullable String password) {
        @Override
        public String toString() {
            return "user " + name;
        }
    }

    private record NewRole(@Nullable String role) {}

    private record NewPassword(@Nullable String password) {
        @Override
        public String toString() {
            return "new password";
        }
    }

    private final Accounts accounts;

    @Activate
    public UsersServlet(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/users", Role.ADMIN, this::list),
                Route.of("POST", "/users", Role.ADMIN, this::add).withBody(),
                Route.of("PUT", "/users/{name}/role", Role.ADMIN, this::changeRole)
                        .withBody(),
                Route.of("PUT", "/users/{name}/password", Role.ADMIN, this::resetPassword)
                        .withBody(),
                Route.of("DELETE", "/users/{name}", Role.ADMIN, this::remove),
                Route.of("GET", "/sessions", Role.ADMIN, this::listSessions),
                Route.of("DELETE", "/sessions/{id}", Role.ADMIN, this::endSession));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(accounts.users()));
    }

    private void add(Exchange exchange) throws IOException {
        NewUser user = exchange.body(NewUser.class);
        String scope = Objects.requireNonNullElse(user.scope(), "host");
        if (!scope.equals("host") && !scope.equals("group")) {
            throw Exchange.invalid("scope is host or group");
        }
        accounts.addUser(
                given(user.name(), "name"),
                given(user.role(), "role"),
                scope.equals("group"),
                given(user.password(), "password").toCharArray(),
                exchange.actor());
        exchange.done();
    }

    private void changeRole(Exchange exchange) throws IOException {
        String role = given(exchange.body(NewRole.class).role(), "role");
        accounts.changeRole(exchange.value("name"), role, exchange.actor());
        exchange.done();
    }

    private void resetPassword(Exchange exchange) throws IOException {
        String password = given(exchange.body(NewPassword.class).password(), "password");
        accounts.resetPassword(exchange.value("name"), password.toCharArray(), exchange.actor());
        exchange.done();
    }

    private void remove(Exchange exchange) throws IOException {
        accounts.removeUser(exchange.value("name"), exchange.actor());
        exchange.done();
    }

    private void listSessions(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(accounts.sessions()));
    }

    private void endSession(Exchange exchange) throws IOException {
        accounts.endSession(exchange.value("id"), exchange.actor());
        exchange.done();
    }

    private static String given(@Nullable String value, String field) throws RefusedException {
        if (value == null) {
            throw Exchange.invalid("The body has no " + field);
        }
        return value;
    }
}
