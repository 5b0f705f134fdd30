package org.bowline.rest.auth;

import jakarta.servlet.http.Cookie;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.AuditEvent;
import org.bowline.rest.http.Client;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/session}: sign-in, sign-out, the current user, and password changes. */
@Component
@RoutePaths("/session")
public final class SessionRoutes implements Routes {
    /** The request attribute that holds the browser's session. */
    static final String SESSION = "org.bowline.rest.session";

    private static final String PASSWORD = "user.password";

    private record SignIn(String name, String password) {
        @Override
        public String toString() {
            return "sign-in of " + name;
        }
    }

    private record PasswordChange(String oldPassword, String password) {
        @Override
        public String toString() {
            return "change of a password";
        }
    }

    /** For an API token, {@code id} and {@code csrf} are empty. */
    private record SessionView(String id, String user, String role, String csrf) {
        static SessionView of(Sessions.Session session) {
            return new SessionView(
                    session.id(), session.user.name(), session.user.role().label(), session.csrf);
        }
    }

    private final AccessControl access;
    private final SignInAudit records;

    @Activate
    public SessionRoutes(@Reference AccessControl access, @Reference SignInAudit records) {
        this.access = access;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/session", Role.VIEWER, this::show)
                        .describedAs("Shows who is signed in.")
                        .returns(SessionView.class),
                Route.of("POST", "/session", Role.ANYONE, limited(access, this::begin))
                        .describedAs("Signs in and sets the session cookie.")
                        .withBody(SignIn.class)
                        .returns(SessionView.class),
                Route.of("DELETE", "/session", Role.ANYONE, this::end).describedAs("Signs out."),
                Route.of("PUT", "/session/password", Role.VIEWER, limited(access, this::changePassword))
                        .describedAs("Changes your password, ends all your sessions, and starts a new one.")
                        .withBody(PasswordChange.class)
                        .returns(SessionView.class));
    }

    private void show(Exchange exchange) throws IOException {
        Object session = ServletExchange.of(exchange).request().getAttribute(SESSION);
        exchange.respond(
                session instanceof Sessions.Session own
                        ? SessionView.of(own)
                        : new SessionView(
                                "", exchange.actor().name(), exchange.role().label(), ""));
    }

    private void begin(Exchange exchange) throws IOException {
        SignIn signIn = exchange.body(SignIn.class);
        String user = signIn.name().length() > User.MAX_NAME ? "" : signIn.name();
        User found = authenticate(exchange, user, signIn.password());
        Sessions.Session session = open(exchange, found);
        record(exchange, "session.open", user);
        exchange.respond(SessionView.of(session));
    }

    /** Changing the password ends all of the user's sessions, so this browser is given a new one. */
    private void changePassword(Exchange exchange) throws IOException {
        if (!(ServletExchange.of(exchange).request().getAttribute(SESSION) instanceof Sessions.Session session)) {
            throw Exchange.invalid("An API token has no password");
        }
        PasswordChange change = exchange.body(PasswordChange.class);
        User user = authenticate(exchange, session.user.name(), change.oldPassword());
        Actor actor = exchange.actor();
        try {
            user = access.users.changePassword(user, change.password().toCharArray(), actor);
        } catch (IOException e) {
            records.record(AuditEvent.failed(actor, PASSWORD, user.name(), e));
            throw e;
        }
        record(exchange, PASSWORD, user.name());
        exchange.respond(SessionView.of(open(exchange, user)));
    }

    private User authenticate(Exchange exchange, String user, String password) throws RefusedException {
        String source = exchange.remoteAddress();
        throttle(exchange, source, user);
        Optional<User> found = access.users.check(user, password.toCharArray());
        if (found.isEmpty()) {
            access.bySource.failed(source);
            access.byUser.failed(user);
            RefusedException refused =
                    new RefusedException(Refusal.SIGN_IN_FAILED, "The user name or password is incorrect");
            records.refusedAnonymous("session.refused", access.users.loggableName(user), refused, source);
            throw refused;
        }
        // Keep the failure count for the address. Otherwise a viewer could reset the count by signing in between
        // attempts to guess the admin's password.
        access.byUser.succeeded(user);
        access.addresses.add(user, source);
        return found.get();
    }

    private Sessions.Session open(Exchange exchange, User user) {
        String secret = RandomSecrets.random();
        ServletExchange.of(exchange).response().addCookie(cookie(secret, -1));
        return access.sessions.begin(secret, user, exchange.remoteAddress());
    }

    private void throttle(Exchange exchange, String source, String user) throws RefusedException {
        Duration bySource = access.bySource.wait(source);
        boolean known = access.addresses.has(user, source);
        Duration byUser = known ? Duration.ZERO : access.byUser.wait(user);
        Duration wait = bySource.compareTo(byUser) > 0 ? bySource : byUser;
        if (wait.compareTo(Duration.ZERO) > 0) {
            RefusedException refused = throttled(exchange, wait);
            records.refusedAnonymous("session.refused", access.users.loggableName(user), refused, source);
            throw refused;
        }
    }

    /**
     * Wraps a handler that verifies a secret. The wrapper limits the number of concurrent requests, and admits a
     * request only after its whole body has been received.
     */
    static Route.Handler limited(AccessControl access, Route.Handler handler) {
        return exchange -> {
            String source = exchange.remoteAddress();
            ServletExchange.of(exchange).receive();
            boolean known = access.addresses.has(source);
            if (!access.unauthenticated.enter(source, known)) {
                throw throttled(exchange, Duration.ofSeconds(1));
            }
            try {
                handleKeepingConnectionOpen(exchange, handler);
            } finally {
                access.unauthenticated.leave(source, known);
            }
        };
    }

    /**
     * Keeps the connection open during the slow password check. Under load, it could otherwise be evicted as the oldest
     * anonymous connection.
     */
    private static void handleKeepingConnectionOpen(Exchange exchange, Route.Handler handler) throws IOException {
        Subscription keepOpen = ServletExchange.of(exchange).request().getAttribute(Client.CONNECTION)
                        instanceof Client.Connection connection
                ? connection.keepOpen().orElseThrow(() -> throttled(exchange, Duration.ofSeconds(1)))
                : () -> {};
        try (keepOpen) {
            handler.handle(exchange);
        }
    }

    /** Sets {@code Retry-After} and returns a refusal that states how long to wait. */
    static RefusedException throttled(Exchange exchange, Duration wait) {
        long seconds = Math.max(1, (wait.toMillis() + 999) / 1000);
        exchange.setHeader("Retry-After", Long.toString(seconds));
        return new RefusedException(Refusal.SIGN_IN_THROTTLED, "Try again in " + seconds + " s");
    }

    private void end(Exchange exchange) {
        access.cookie(ServletExchange.of(exchange).request())
                .flatMap(access.sessions::end)
                .ifPresent(user -> record(exchange, "session.close", user));
        ServletExchange.of(exchange).response().addCookie(cookie("", 0));
    }

    private void record(Exchange exchange, String action, String user) {
        records.record(AuditEvent.done(new Actor(user, "rest"), action, user, "From " + exchange.remoteAddress()));
    }

    private Cookie cookie(String secret, int maxAge) {
        Cookie cookie = new Cookie(access.cookie, secret);
        cookie.setSecure(true);
        cookie.setHttpOnly(true);
        cookie.setPath("/");
        cookie.setMaxAge(maxAge);
        cookie.setAttribute("SameSite", "Strict");
        return cookie;
    }
}
