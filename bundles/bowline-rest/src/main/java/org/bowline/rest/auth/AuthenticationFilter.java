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
 * Runs before every route. Rejects malformed requests, authenticates the sender, and stores the {@link Client} in a
 * request attribute so that the servlet can check its role. Without that attribute, the servlet serves only
 * {@code /health}.
 */
@Component(service = Filter.class)
@HttpWhiteboardFilterPattern("/*")
@HttpWhiteboardFilterAsyncSupported
@HttpWhiteboardContextSelect(RestContext.SELECT)
@HttpWhiteboardTarget(RestContext.TARGET)
public final class AuthenticationFilter implements Filter {
    private static final String BEARER = "Bearer ";

    /** Paths that browsers load in the background and for which they cannot send {@code X-Bowline-Unattended}. */
    private static final Set<String> UNATTENDED =
            Set.of(RestContext.PATH + "/events", RestContext.PATH + "/leader/token.svg");

    /**
     * The message that Felix's {@code ServletHandler} uses when a servlet is unregistered between lookup and
     * invocation. Felix has no dedicated exception type for this case.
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
        HttpServletRequest httpRequest = (HttpServletRequest) request;
        HttpServletResponse httpResponse = (HttpServletResponse) response;
        setSecurityHeaders(httpResponse);
        try {
            RequestRules.check(httpRequest);
            access.names.check(httpRequest);
            Client client = client(httpRequest);
            httpRequest.setAttribute(Client.ATTRIBUTE, client);
            if (client.role() != Role.ANYONE
                    && httpRequest.getAttribute(Client.CONNECTION) instanceof Client.Connection connection) {
                connection.signedIn(client.name());
            }
        } catch (RefusedException e) {
            audit(httpRequest, e);
            Problem.of(e).send(httpResponse);
            RequestBody.linger(httpRequest, httpResponse);
            return;
        }
        records.catchUp();
        try {
            chain.doFilter(request, response);
        } catch (ServletException e) {
            if (!UNREGISTERED.equals(e.getMessage())) {
                throw e;
            }
            Problem.of(new RefusedException(Refusal.STARTING, "The servlet for this request has just been stopped"))
                    .send(httpResponse);
        }
    }

    private void audit(HttpServletRequest request, RefusedException refused) {
        String source = request.getRemoteAddr();
        switch (Refusal.ofCode(refused.refusal().code())) {
            case SIGN_IN_REQUIRED -> {
                if (hasCredential(request)) { // a request without credentials is not an attempt to sign in
                    records.refusedAnonymous("session.refused", "", refused, source);
                }
            }
            case CROSS_SITE, HOST_NAME_UNKNOWN ->
                records.refusedAnonymous("request.refused", SignInAudit.line(request), refused, source);
            default -> {
                // A request with an ambiguous path or an encoded body never reaches a route, so it is not audited.
            }
        }
    }

    /** Returns whether the Authorization header contains anything after the scheme name. */
    private static boolean hasCredential(HttpServletRequest request) {
        String authorization = request.getHeader("Authorization");
        return authorization != null && authorization.strip().indexOf(' ') > 0;
    }

    private Client client(HttpServletRequest request, String name, String account, Role role, BooleanSupplier alive) {
        Actor actor = new Actor(name, "rest");
        return new Client(
                name,
                account,
                role,
                alive,
                refused -> records.refusedClient(actor, "request.refused", SignInAudit.line(request), refused));
    }

    private static void setSecurityHeaders(HttpServletResponse response) {
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("X-Frame-Options", "DENY");
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        response.setHeader("Cache-Control", "no-store");
    }

    private Client client(HttpServletRequest request) throws RefusedException {
        String authorization = request.getHeader("Authorization");
        if (authorization != null) {
            return byToken(request, authorization);
        }
        RequestRules.checkSite(request);
        Optional<Sessions.Session> session =
                access.cookie(request).flatMap(isUnattended(request) ? access.sessions::of : access.sessions::use);
        if (session.isEmpty()) {
            return Client.ANONYMOUS;
        }
        Sessions.Session found = session.get();
        if (!isSignIn(request)) {
            RequestRules.checkCsrf(request, found.csrf);
        }
        request.setAttribute(SessionRoutes.SESSION, found);
        return client(
                request,
                found.user.name(),
                access.users.account(found.user),
                found.user.role(),
                () -> access.sessions.alive(found));
    }

    /** Returns whether this is a background request, which must not extend the session. */
    private static boolean isUnattended(HttpServletRequest request) {
        return request.getHeader("X-Bowline-Unattended") != null || UNATTENDED.contains(request.getRequestURI());
    }

    /** A sign-in request has no CSRF token yet, but may carry the session cookie of another tab. */
    private static boolean isSignIn(HttpServletRequest request) {
        return request.getMethod().equals("POST") && request.getRequestURI().equals(RestContext.PATH + "/session");
    }

    private Client byToken(HttpServletRequest request, String authorization) throws RefusedException {
        if (!authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw new RefusedException(Refusal.SIGN_IN_REQUIRED, "The Authorization header must use the Bearer scheme");
        }
        ApiTokens.ApiToken token =
                access.tokens.check(authorization.substring(BEARER.length()).strip());
        return client(request, token.name(), token.account(), token.role(), () -> access.tokens.isValid(token));
    }
}
