package org.bowline.rest.http;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A servlet that is a list of routes. It checks the client's role and answers every refusal as a problem. Without the
 * attribute that {@code AuthenticationFilter} sets, it answers nothing.
 */
public abstract class ApiServlet extends HttpServlet {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServlet.class);

    /** The status for which Jetty drops the connection. */
    private static final int ABORT = -1;

    private volatile @Nullable List<Route> known;

    /** The routes that it answers; called once. */
    public abstract List<Route> routes();

    @Override
    protected final void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            dispatch(request, response);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.FORBIDDEN && request.getAttribute(Client.ATTRIBUTE) instanceof Client client) {
                client.forbidden().accept(e);
            }
            tellIfStillThere(Problem.of(e), response);
        } catch (IOException | ServletException | RuntimeException e) {
            fail(request, response, e);
        }
        if (!Route.SAFE.contains(request.getMethod())) { // no body to speak of, and it may go on
            RequestBody.linger(request, response);
        }
    }

    private static void fail(HttpServletRequest request, HttpServletResponse response, Exception cause)
            throws IOException {
        if (RequestBody.broken(request)) {
            LOG.debug("{} {}: the body broke off", request.getMethod(), path(request), cause);
            tellIfStillThere(Problem.of(Refusal.UPLOAD_TRUNCATED, "The body broke off"), response);
        } else if (response.isCommitted() && cause instanceof IOException) {
            LOG.debug("{} {}: the answer broke off", request.getMethod(), path(request), cause);
            abort(response);
        } else if (response.isCommitted()) {
            LOG.error("{} {} failed half-way", request.getMethod(), path(request), cause);
            abort(response);
        } else {
            LOG.error("{} {} failed", request.getMethod(), path(request), cause);
            Problem.of(Refusal.INTERNAL, "The cause is in the agent's log").send(response);
        }
    }

    /** Drops the connection. Else an answer without a length would end as if it were whole. */
    private static void abort(HttpServletResponse response) throws IOException {
        if (response instanceof HttpServletResponseWrapper felix) { // which would try to reset it
            abort((HttpServletResponse) felix.getResponse());
        } else {
            response.sendError(ABORT);
        }
    }

    /** Half a connection may be left: who sends no more may still read, or is gone altogether. */
    private static void tellIfStillThere(Problem problem, HttpServletResponse response) {
        try {
            problem.send(response);
        } catch (IOException e) {
            LOG.debug("Nobody is there to be told: {}", e.toString());
        }
    }

    private void dispatch(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        Client client = request.getAttribute(Client.ATTRIBUTE) instanceof Client known ? known : withoutFilter(request);
        String[] asked = path(request).substring(1).split("/", -1);
        Set<String> allowed = new LinkedHashSet<>();
        for (Route route : all()) {
            Optional<Map<String, String>> values = route.match(asked);
            if (values.isPresent() && route.takes(request.getMethod())) {
                run(route, new Exchange(request, response, client, values.get()));
                return;
            }
            values.ifPresent(there -> allowed.add(route.method()));
        }
        if (allowed.isEmpty()) {
            throw unknown(path(request), installer(request));
        }
        response.setHeader("Allow", String.join(", ", allowed));
        throw new RefusedException(Refusal.METHOD_NOT_ALLOWED, request.getMethod() + " is not for " + path(request));
    }

    /** The client while {@code AuthenticationFilter} is not there: nobody is answered then. */
    protected Client withoutFilter(HttpServletRequest request) throws RefusedException {
        throw StartupProblem.refusal(installer(request), "Sign-in");
    }

    private static @Nullable Supplier<?> installer(HttpServletRequest request) {
        return request.getAttribute(RestContext.INSTALLER) instanceof Supplier<?> installer ? installer : null;
    }

    /**
     * The answer for a path that no route matches.
     *
     * @param installer its service, for {@link StartupProblem}; null while that is away
     */
    protected RefusedException unknown(String path, @Nullable Supplier<?> installer) {
        return new RefusedException(Refusal.NOT_FOUND, "The API has no such path");
    }

    private static void run(Route route, Exchange exchange) throws IOException, ServletException {
        exchange.client().require(route.role());
        if (!Route.SAFE.contains(route.method())) { // a misspelt or misplaced dryRun must not cause the real change
            exchange.refuseParametersExcept(route.parameters());
            if (!route.readsBody()) {
                exchange.refuseFields();
            }
        }
        route.handler().on(exchange);
    }

    private List<Route> all() {
        List<Route> now = known;
        if (now == null) {
            now = routes();
            known = now;
        }
        return now;
    }

    private static String path(HttpServletRequest request) {
        String below = request.getPathInfo() == null ? "" : request.getPathInfo();
        String path = request.getServletPath() + below;
        return path.isEmpty() ? "/" : path; // of the context itself
    }
}
