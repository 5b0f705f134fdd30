package org.bowline.rest.http;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One method on one path, and who may use it: a route without a role cannot be written.
 *
 * @param method such as {@code GET}, which also serves {@code HEAD}
 * @param path below {@code /api/v1}, with names in braces: {@code /hosts/{id}}
 * @param role the least that a client needs
 * @param handler answers it
 * @param parameters the query parameters that it takes; a request that changes something is refused if it has others
 * @param readsBody whether the handler reads the body; if not, a body with any field is refused
 */
public record Route(String method, String path, Role role, Handler handler, Set<String> parameters, boolean readsBody) {
    /** Methods that change nothing. */
    public static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    /** Answers one request. */
    @FunctionalInterface
    public interface Handler {
        /**
         * May wait for modules and disks.
         *
         * @throws org.bowline.api.RefusedException is answered as its problem
         */
        void on(Exchange exchange) throws IOException, ServletException;
    }

    /** A route that takes no query parameters and no body. */
    public static Route of(String method, String path, Role role, Handler handler) {
        return new Route(method, path, role, handler, Set.of(), false);
    }

    /** The same, understanding {@code ?dryRun=true}. */
    public Route withDryRun() {
        return withQuery("dryRun");
    }

    /** The same route, also taking these query parameters. Not needed for {@link #SAFE} methods. */
    public Route withQuery(String... names) {
        Set<String> all = new HashSet<>(parameters);
        all.addAll(List.of(names));
        return new Route(method, path, role, handler, Set.copyOf(all), readsBody);
    }

    /** The same route, with a handler that reads the body. */
    public Route withBody() {
        return new Route(method, path, role, handler, parameters, true);
    }

    /** The values of the names in braces; empty if this is another path. */
    Optional<Map<String, String>> match(String[] asked) {
        String[] parts = path.substring(1).split("/");
        if (parts.length != asked.length) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < parts.length; i++) {
            if (parts[i].startsWith("{")) {
                values.put(parts[i].substring(1, parts[i].length() - 1), asked[i]);
            } else if (!parts[i].equals(asked[i])) {
                return Optional.empty();
            }
        }
        return Optional.of(values);
    }

    /** Whether it answers that method. */
    boolean takes(String asked) {
        return method.equals(asked) || asked.equals("HEAD") && method.equals("GET");
    }
}
