package org.bowline.rest.auth;

import jakarta.servlet.Servlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.AuditEvent;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Client;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/session}: signs in, tells who is signed in, changes their password, signs out. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/session", "/session/password"})
public final class SessionServlet extends ApiServlet {
    /** The attribute of a request that holds the session of a browser. */
    static final String SESSION = "org.bowline.rest.session";

    private static final String PASSWORD = "user.password";

    private record SignIn(@Nullable String name, @Nullable String password) {
        @Override
        public String toString() {
            return "sign-in of " + name;
        }
    }

    private record PasswordChange(
            @Nullable String oldPassword, @Nullable String password) {
        @Override
        public String toString() {
            return "change of a password";
        }
    }

    /** An API token has neither id nor csrf. */
    private record SessionView(String id, String user, String role, String csrf) {
        static SessionView of(Sessions.Session session) {
            return new SessionView(
                    session.id(), session.user.name(), session.user.role().word(), session.csrf);
        }
    }

    private final AccessControl access;
    private final SignInAudit records;

    @Activate
    public SessionServlet(@Reference AccessControl access, @Reference SignInAudit records) {
        this.access = access;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/session", Role.VIEWER, this::show),
                Route.of("POST", "/session", Role.ANYONE, limited(access, this::begin))
                        .withBody(),
                Route.of("DELETE", "/session", Role.ANYONE, this::end),
                Route.of("PUT", "/session/password", Role.VIEWER, limited(access, this::changePassword))
                        .withBody());
    }

    private void show(Exchange exchange) throws IOException {
        Object session = exchange.request().getAttribute(SESSION);
        exchange.answer(
                session instanceof Sessions.Session own
                        ? SessionView.of(own)
                        : new SessionView(
                                "",
                                exchange.client().name(),
                                exchange.client().role().word(),
                                ""));
    }

    private void begin(Exchange exchange) throws IOException {
        SignIn signIn = exchange.body(SignIn.class);
        if (signIn.name() == null || signIn.password() == null) {
            throw Exchange.invalid("A sign-in has name and password");
        }
        String source = exchange.request().getRemoteAddr();
        String user = signIn.name().length() > User.MAX_NAME ? "" : signIn.name();
        User found = authenticate(exchange, user, signIn.password());
        Sessions.Session session = open(exchange, found);
        records.record(AuditEvent.done(new Actor(user, "rest"), "session.open", user, "From " + source));
        exchange.answer(SessionView.of(session));
    }

    /** All sessions of the user end with the old password, so this browser gets a new one. */
    private void changePassword(Exchange exchange) throws IOException {
        if (!(exchange.request().getAttribute(SESSION) instanceof Sessions.Session session)) {
            throw Exchange.invalid("An API token has no password");
        }
        PasswordChange change = exchange.body(PasswordChange.class);
        if (change.oldPassword() == null || change.password() == null) {
            throw Exchange.invalid("A change of the password has oldPassword and password");
        }
        User user = authenticate(exchange, session.user.name(), change.oldPassword());
        Actor actor = exchange.actor();
        try {
            user = access.users.changePassword(user, change.password().toCharArray(), actor);
        } catch (IOException e) {
            records.record(AuditEvent.failed(actor, PASSWORD, user.name(), e));
            throw e;
        }
        records.record(AuditEvent.done(
                actor, PASSWORD, user.name(), "From " + exchange.request().getRemoteAddr()));
        exchange.answer(SessionView.of(open(exchange, user)));
    }

    private User authenticate(Exchange exchange, String user, String password) throws RefusedException {
        String source = exchange.request().getRemoteAddr();
        throttle(exchange, source, user);
        Optional<User> found = access.users.check(user, password.toCharArray());
        if (found.isEmpty()) {
            access.bySource.failed(source);
            access.byUser.failed(user);
            RefusedException refused =
                    new RefusedException(Refusal.SIGN_IN_FAILED, "No user of this host has that name and password");
            records.refusedAnonymous("session.refused", access.users.told(user), refused, source);
            throw refused;
        }
        // The failures of the address stay: a viewer could else clear them between guesses at the admin's password.
        access.byUser.succeeded(user);
        access.addresses.add(user, source);
        return found.get();
    }

    private Sessions.Session open(Exchange exchange, User user) {
        String secret = RandomSecrets.random();
        exchange.response().addCookie(cookie(secret, -1));
        return access.sessions.begin(secret, user, exchange.request().getRemoteAddr());
    }

    private void throttle(Exchange exchange, String source, String user) throws RefusedException {
        Duration bySource = access.bySource.wait(source);
        boolean known = access.addresses.has(user, source);
        Duration byUser = known ? Duration.ZERO : access.byUser.wait(user);
        Duration wait = bySource.compareTo(byUser) > 0 ? bySource : byUser;
        if (wait.compareTo(Duration.ZERO) > 0) {
            RefusedException refused = throttled(exchange.response(), wait);
            records.refusedAnonymous("session.refused", access.users.told(user), refused, source);
            throw refused;
        }
    }

    /** For routes that check a secret: answers only so many requests at once, each when its whole body is there. */
    static Route.Handler limited(AccessControl access, Route.Handler handler) {
        return exchange -> {
            String source = exchange.request().getRemoteAddr();
            exchange.receive();
            boolean known = access.addresses.has(source);
            if (!access.unauthenticated.enter(source, known)) {
                throw throttled(exchange.response(), Duration.ofSeconds(1));
            }
            try {
                answerOnOpenConnection(exchange, handler);
            } finally {
                access.unauthenticated.leave(source, known);
            }
        };
    }

    /** A password takes long to check. In a crowd its connection would be the oldest by then, and be closed. */
    private static void answerOnOpenConnection(Exchange exchange, Route.Handler handler)
            throws IOException, ServletException {
        Subscription kept = exchange.request().getAttribute(Client.CONNECTION) instanceof Client.Connection connection
                ? connection.keepOpen().orElseThrow(() -> throttled(exchange.response(), Duration.ofSeconds(1)))
                : () -> {};
        try (kept) {
            handler.on(exchange);
        }
    }

    /** A refusal that tells how long to wait. */
    static RefusedException throttled(HttpServletResponse response, Duration wait) {
        Problem.retryAfter(response, wait);
        return new RefusedException(Refusal.SIGN_IN_THROTTLED, "Try again in " + (wait.toMillis() + 999) / 1000 + " s");
    }

    private void end(Exchange exchange) {
        access.cookie(exchange.request()).flatMap(access.sessions::end).ifPresent(user -> ended(exchange, user));
        exchange.response().addCookie(cookie("", 0));
        exchange.done();
    }

    private void ended(Exchange exchange, String user) {
        String source = exchange.request().getRemoteAddr();
        Actor actor = new Actor(user, "rest");
        records.record(AuditEvent.done(actor, "session.close", user, "From " + source));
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
