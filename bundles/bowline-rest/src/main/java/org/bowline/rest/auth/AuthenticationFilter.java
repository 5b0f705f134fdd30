package org.bowline.rest.auth;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.rest.http.Client;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RequestBody;
import org.bowline.rest.http.RestContext;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContextSelect;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardFilterAsyncSupported;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardFilterPattern;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/**
 * In front of every route: refuses what no request may look like, finds out who sent it, and sets the {@link Client} as
 * an attribute, so that the servlet can check its role. Servlets answer nothing without it.
 */
@Component(service = Filter.class)
@HttpWhiteboardFilterPattern("/*")
@HttpWhiteboardFilterAsyncSupported
@HttpWhiteboardContextSelect(RestContext.SELECT)
@HttpWhiteboardTarget(RestContext.TARGET)
public final class AuthenticationFilter implements Filter {
    private static final String BEARER = "Bearer ";

    /** Paths that a browser loads without the header that says so. */
    private static final Set<String> UNATTENDED =
            Set.of(RestContext.PATH + "/events", RestContext.PATH + "/leader/token.svg");

    /**
     * The message of Felix's {@code ServletHandler} when a servlet was unregistered between its look-up and its call;
     * there is no type of its own for that.
     */
    private static final String UNREGISTERED = "Servlet has been unregistered";

    private final AccessControl access;
    private final SignInAudit records;

    @Activate
    public AuthenticationFilter(@Reference AccessControl access, @Reference SignInAudit records) {
        this.access = access;
        this.records = records;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest asked = (HttpServletRequest) request;
        HttpServletResponse answer = (HttpServletResponse) response;
        headers(answer);
        try {
            RequestRules.check(asked);
            access.names.check(asked);
            Client client = client(asked);
            asked.setAttribute(Client.ATTRIBUTE, client);
            if (client.role() != Role.ANYONE
                    && asked.getAttribute(Client.CONNECTION) instanceof Client.Connection connection) {
                connection.signedIn(client.name());
            }
        } catch (RefusedException e) {
            audit(asked, e);
            Problem.of(e).send(answer);
            RequestBody.linger(asked, answer);
            return;
        }
        records.catchUp();
        try {
            chain.doFilter(request, response);
        } catch (ServletException e) {
            if (!UNREGISTERED.equals(e.getMessage())) {
                throw e;
            }
            Problem.of(new RefusedException(Refusal.STARTING, "Its servlet was taken away a moment ago"))
                    .send(answer);
        }
    }

    private void audit(HttpServletRequest request, RefusedException refused) {
        String source = request.getRemoteAddr();
        switch (Refusal.ofCode(refused.refusal().code())) {
            case SIGN_IN_REQUIRED -> {
                if (hasCredential(request)) { // else nobody tried anything
                    records.refusedAnonymous("session.refused", "", refused, source);
                }
            }
            case CROSS_SITE, HOST_NAME_UNKNOWN ->
                records.refusedAnonymous("request.refused", SignInAudit.line(request), refused, source);
            default -> {
                // an ambiguous path or an encoded body: it reaches nothing, so it is not recorded
            }
        }
    }

    /** Whether there is anything behind the scheme's name. */
    private static boolean hasCredential(HttpServletRequest request) {
        String sent = request.getHeader("Authorization");
        return sent != null && sent.strip().indexOf(' ') > 0;
    }

    private Client client(HttpServletRequest request, String name, Role role, BooleanSupplier alive) {
        Actor actor = new Actor(name, "rest");
        return new Client(
                name,
                role,
                alive,
                refused -> records.refusedClient(actor, "request.refused", SignInAudit.line(request), refused));
    }

    private static void headers(HttpServletResponse response) {
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("X-Frame-Options", "DENY");
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        response.setHeader("Cache-Control", "no-store");
    }

    private Client client(HttpServletRequest request) throws RefusedException {
        String sent = request.getHeader("Authorization");
        if (sent != null) {
            return byToken(request, sent);
        }
        RequestRules.checkSite(request);
        Optional<Sessions.Session> session =
                access.cookie(request).flatMap(isUnattended(request) ? access.sessions::of : access.sessions::use);
        if (session.isEmpty()) {
            return Client.ANONYMOUS;
        }
        Sessions.Session found = session.get();
        if (!signsIn(request)) {
            RequestRules.checkCsrf(request, found.csrf);
        }
        request.setAttribute(SessionRoutes.SESSION, found);
        return client(request, found.user.name(), found.user.role(), () -> access.sessions.alive(found));
    }

    /** What a page loads without its user keeps nobody signed in. */
    private static boolean isUnattended(HttpServletRequest request) {
        return request.getHeader("X-Bowline-Unattended") != null || UNATTENDED.contains(request.getRequestURI());
    }

    /** A page that is about to sign in knows no session yet; another tab may have one. */
    private static boolean signsIn(HttpServletRequest request) {
        return request.getMethod().equals("POST") && request.getRequestURI().equals(RestContext.PATH + "/session");
    }

    private Client byToken(HttpServletRequest request, String sent) throws RefusedException {
        if (!sent.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw new RefusedException(Refusal.SIGN_IN_REQUIRED, "Authorization has another scheme than Bearer");
        }
        ApiTokens.ApiToken token =
                access.tokens.check(sent.substring(BEARER.length()).strip());
        return client(request, token.name(), token.role(), () -> access.tokens.alive(token));
    }
}
