package org.bowline.rest.http;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.api.group.Group;
import org.bowline.base.thread.Bindings;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContextSelect;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletAsyncSupported;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletPattern;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the routes that modules register. Checks the client's role, and sends every refusal as a problem response. If
 * {@code AuthenticationFilter} has not set the client attribute, only {@code /health} is served.
 */
@Component(service = Servlet.class)
@HttpWhiteboardServletPattern("/*")
@HttpWhiteboardServletAsyncSupported
@HttpWhiteboardContextSelect(RestContext.SELECT)
@HttpWhiteboardTarget(RestContext.TARGET)
public final class ApiServlet extends HttpServlet {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServlet.class);

    /** The special status that makes Jetty drop the connection. */
    private static final int ABORT = -1;

    /** The HTTP methods that do not modify anything. */
    public static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    private final Bindings bindings = new Bindings();
    private final RouteTable table;
    private final StreamLimits streams = new StreamLimits();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public volatile @Nullable Group group;

    @Reference(
            target = StartupProblem.INSTALLER_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    public volatile @Nullable Supplier<?> installer;

    @Activate
    public ApiServlet(BundleContext context) {
        this(new RouteTable(() -> Stream.of(context.getBundles())
                .map(bundle -> bundle.getHeaders("").get(RoutePaths.HEADER))
                .filter(Objects::nonNull)
                .flatMap(header -> Stream.of(header.split(",")))));
    }

    public ApiServlet(RouteTable table) {
        this.table = table;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindRoutes(ServiceReference<Routes> reference, Routes routes) {
        bindings.bind(reference, () -> table.add(routes), () -> table.remove(routes));
    }

    void unbindRoutes(ServiceReference<Routes> reference) {
        bindings.unbind(reference);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            dispatch(request, response);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.FORBIDDEN && request.getAttribute(Client.ATTRIBUTE) instanceof Client client) {
                client.forbidden().accept(e);
            }
            if (response.isCommitted()) {
                fail(request, response, e);
            } else {
                trySend(Problem.of(e), response);
            }
        } catch (IOException | RuntimeException | LinkageError e) { // a hot update can make a class unavailable
            fail(request, response, e);
        }
        if (!SAFE.contains(request.getMethod())) { // safe methods have no body, and may still be streaming a response
            RequestBody.linger(request, response);
        }
    }

    private static void fail(HttpServletRequest request, HttpServletResponse response, Throwable cause)
            throws IOException {
        if (RequestBody.broken(request)) {
            LOG.debug("{} {}: the request body was truncated", request.getMethod(), path(request), cause);
            trySend(Problem.of(Refusal.UPLOAD_TRUNCATED, "The request body was truncated"), response);
        } else if (response.isCommitted() && cause instanceof IOException) {
            LOG.debug("{} {}: the response was interrupted", request.getMethod(), path(request), cause);
            abort(response);
        } else if (response.isCommitted()) {
            LOG.error("{} {} failed after the response had started", request.getMethod(), path(request), cause);
            abort(response);
        } else {
            LOG.error("{} {} failed", request.getMethod(), path(request), cause);
            Problem.of(Refusal.INTERNAL, "See the agent's log for the cause").send(response);
        }
    }

    /** Drops the connection. Otherwise, a response without a Content-Length would appear to be complete. */
    private static void abort(HttpServletResponse response) throws IOException {
        if (response instanceof HttpServletResponseWrapper felix) { // Felix's wrapper would try to reset the response
            abort((HttpServletResponse) felix.getResponse());
        } else {
            response.sendError(ABORT);
        }
    }

    /**
     * Sends an error response if possible. A client that has stopped sending may still be reading, or may have
     * disconnected.
     */
    private static void trySend(Problem problem, HttpServletResponse response) {
        try {
            problem.send(response);
        } catch (IOException e) {
            LOG.debug("Cannot send the error response to the client: {}", e.toString());
        }
    }

    private void dispatch(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = path(request);
        Client client = request.getAttribute(Client.ATTRIBUTE) instanceof Client known ? known : withoutFilter(path);
        String method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        Set<String> allowed = new TreeSet<>();
        for (RouteTable.Match match : table.find(path)) {
            if (match.route().method().equals(method)) {
                try (Admission admission = new Admission(match.route(), client, streams, this::requireLeader)) {
                    run(match.route(), new ServletExchange(request, response, client, match.parameters(), admission));
                }
                return;
            }
            allowed.add(match.route().method());
        }
        // During an update, a module may be uninstalled before its replacement is installed.
        if (table.isUnavailable(path) || (allowed.isEmpty() && StartupProblem.isUpdating(installer))) {
            throw StartupProblem.refusal(installer, "The module that serves " + path);
        }
        if (allowed.isEmpty()) {
            throw new RefusedException(Refusal.NOT_FOUND, "The API has no such path");
        }
        response.setHeader("Allow", String.join(", ", allowed));
        throw new RefusedException(Refusal.METHOD_NOT_ALLOWED, request.getMethod() + " is not allowed for " + path);
    }

    /** Allows only {@code /health} while authentication is unavailable, so that users can find out what is wrong. */
    private Client withoutFilter(String path) throws RefusedException {
        if (!path.equals("/health")) {
            throw StartupProblem.refusal(installer, "Sign-in");
        }
        return Client.ANONYMOUS;
    }

    private void requireLeader() throws RefusedException {
        Group current = group;
        if (current == null) {
            throw StartupProblem.refusal(installer, "The group module");
        }
        RefusedException.throwIf(current.view().cannotChange(Instant.now()));
    }

    private static void run(Route route, ServletExchange exchange) throws IOException {
        exchange.require(route.role());
        if (!SAFE.contains(route.method())) { // a misspelt or misplaced dryRun must never apply the change
            exchange.refuseParametersExcept(route.parameters().stream()
                    .filter(parameter -> parameter.in().equals("query"))
                    .map(Route.Parameter::name)
                    .collect(Collectors.toSet()));
            if (route.body().isEmpty()) {
                exchange.refuseFields();
            }
        }
        exchange.setStatus(HttpServletResponse.SC_NO_CONTENT); // the default status, which the handler may override
        route.handler().handle(exchange);
    }

    private static String path(HttpServletRequest request) {
        String below = request.getPathInfo() == null ? "" : request.getPathInfo();
        String path = request.getServletPath() + below;
        return path.isEmpty() ? "/" : path; // an empty path refers to the context root
    }
}
