package org.bowline.registry;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Fields;

/**
 * One page of a lexically sorted list, selected by the query parameters {@code n} and {@code last}. Only the entries on
 * the page are kept in memory, no matter how long the list is. Not thread-safe.
 */
final class Page<T> {

    /** The maximum number of entries per page, even if the client requests more or sets no limit. */
    static final int MAX_SIZE = 1000;

    private final Response response;
    private final Fields query;
    private final String last;
    private final int size;
    private final NavigableMap<String, T> entries = new TreeMap<>();
    private boolean hasNext;

    /** @throws RegistryException if {@code n} is not a number */
    Page(Response response) throws RegistryException {
        this.response = response;
        query = Request.extractQueryParameters(response.getRequest());
        last = Objects.requireNonNullElse(query.getValue("last"), "");
        String n = Objects.requireNonNullElse(query.getValue("n"), Integer.toString(MAX_SIZE));
        if (!n.matches("[0-9]{1,9}")) {
            throw new RegistryException(400, "UNSUPPORTED", "The 'n' parameter must be a non-negative integer.");
        }
        size = Math.min(Integer.parseInt(n), MAX_SIZE);
    }

    /**
     * Offers an entry for this page. Entries may be offered in any order. If two have the same key, the first one is
     * kept.
     */
    void offer(String key, T value) {
        if (key.compareTo(last) > 0) {
            entries.putIfAbsent(key, value);
            if (entries.size() > size) {
                dropLast();
            }
        }
    }

    /** Moves the last entry to the next page, and returns it. */
    T dropLast() {
        hasNext = true;
        return entries.pollLastEntry().getValue();
    }

    List<T> values() {
        return List.copyOf(entries.values());
    }

    /** Sets the {@code Link} header if another page follows, and returns the values. */
    List<T> finish() {
        if (hasNext && !entries.isEmpty()) {
            String next = "%s?n=%d&last=%s%s%s"
                    .formatted(
                            response.getRequest().getHttpURI().getPath(),
                            size,
                            encode(entries.lastKey()),
                            repeat("ns"),
                            repeat("artifactType"));
            response.getHeaders().put("Link", "<" + next + ">; rel=\"next\"");
        }
        return values();
    }

    private String repeat(String parameter) {
        String value = query.getValue(parameter);
        return value == null ? "" : "&" + parameter + "=" + encode(value);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
