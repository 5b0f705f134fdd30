package org.bowline.rest.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The routes of all {@link Routes} services, plus the route for the OpenAPI document. Thread-safe. */
public final class RouteTable {
    private static final Logger LOG = LoggerFactory.getLogger(RouteTable.class);
    private static final Pattern PARAMETER = Pattern.compile("\\{\\w+}");

    private final Supplier<Stream<String>> installedPaths;
    private final Map<Routes, List<Route>> services = new LinkedHashMap<>(); // guarded by this
    private final Route openApi = Route.of("GET", "/openapi.json", Role.ANYONE, this::describe)
            .describedAs("Returns the OpenAPI description of this API.")
            .returns(JsonNode.class);
    private volatile List<Route> routes = List.of(openApi);

    record Match(Route route, Map<String, String> parameters) {}

    /** @param installedPaths the {@link RoutePaths} of all installed modules, whether or not they are running */
    public RouteTable(Supplier<Stream<String>> installedPaths) {
        this.installedPaths = installedPaths;
    }

    /**
     * Adds the routes of a service. Duplicate routes, and routes outside the declared paths, are logged and ignored.
     */
    public void add(Routes service) {
        Set<String> existing = routes.stream().map(RouteTable::key).collect(Collectors.toSet());
        List<Route> accepted = new ArrayList<>();
        for (Route route : service.routes()) {
            if (paths(service).noneMatch(prefix -> covers(prefix, route.path()))) {
                LOG.error("Ignoring {}: it is outside the @RoutePaths of {}", key(route), service.getClass());
            } else {
                accepted.add(route);
                if (existing.contains(key(route))) {
                    LOG.error(
                            "Ignoring the route {} from {} because another module already provides it",
                            key(route),
                            service.getClass());
                }
            }
        }
        synchronized (this) {
            services.put(service, accepted);
            update();
        }
    }

    /** Removes the routes of a service. Requests in progress are not interrupted. */
    public synchronized void remove(Routes service) {
        services.remove(service);
        update();
        ApiJson.MAPPER.clearCaches(); // the caches would keep the module's class loader alive
    }

    /**
     * Rebuilds the table, sorted by path. Literal segments precede parameters, because a brace sorts after letters and
     * digits.
     */
    private void update() {
        Map<String, Route> sorted = new TreeMap<>(Map.of(key(openApi), openApi));
        services.values().stream().flatMap(List::stream).forEach(route -> sorted.putIfAbsent(key(route), route));
        routes = List.copyOf(sorted.values());
    }

    private static String key(Route route) {
        return PARAMETER.matcher(route.path()).replaceAll("{}") + " " + route.method();
    }

    /** Returns all routes, sorted by path. */
    public List<Route> routes() {
        return routes;
    }

    /** Returns the routes that match a path, for any method, most specific first. */
    List<Match> find(String path) {
        String[] segments = path.split("/", -1);
        List<Match> found = new ArrayList<>();
        for (Route route : routes) {
            match(route.path().split("/"), segments).ifPresent(values -> found.add(new Match(route, values)));
        }
        return found;
    }

    /** Returns whether the path belongs to an installed module whose service is not currently registered. */
    boolean isUnavailable(String path) {
        List<String> available;
        synchronized (this) {
            available = services.keySet().stream().flatMap(RouteTable::paths).toList();
        }
        return installedPaths.get().anyMatch(prefix -> covers(prefix, path) && !available.contains(prefix));
    }

    private static Stream<String> paths(Routes service) {
        return Stream.ofNullable(service.getClass().getAnnotation(RoutePaths.class))
                .flatMap(paths -> Stream.of(paths.value()));
    }

    private static boolean covers(String prefix, String path) {
        String[] pattern = prefix.split("/");
        String[] segments = path.split("/");
        return segments.length >= pattern.length
                && match(pattern, Arrays.copyOf(segments, pattern.length)).isPresent();
    }

    private static Optional<Map<String, String>> match(String[] pattern, String[] segments) {
        if (pattern.length != segments.length) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < pattern.length; i++) {
            if (pattern[i].startsWith("{")) {
                values.put(pattern[i].substring(1, pattern[i].length() - 1), segments[i]);
            } else if (!pattern[i].equals(segments[i])) {
                return Optional.empty();
            }
        }
        return Optional.of(values);
    }

    private void describe(Exchange exchange) throws IOException {
        ServletExchange.of(exchange).respondLarge(() -> OpenApi.describe(routes));
    }
}
