package org.bowline.local.ui;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.htmlunit.Cache;
import org.htmlunit.WebRequest;
import org.htmlunit.WebResponse;

/**
 * A browser cache that shares the app's parsed script and style sheet between tests, because parsing accounts for a
 * third of a test's CPU time. The browser still requests both files.
 */
final class ParsedAssets extends Cache {
    /** Keyed by path, which contains a content hash. Thread-local, because parsed CSS is not thread-safe. */
    private static final ThreadLocal<Map<String, Object>> PARSED = ThreadLocal.withInitial(ConcurrentHashMap::new);

    private final Map<String, Object> parsed = PARSED.get();

    @Override
    public boolean cacheIfPossible(WebRequest request, WebResponse response, Object object) {
        String path = request.getUrl().getPath();
        if (object != null && response.getStatusCode() == 200 && path.startsWith("/assets/app-")) {
            parsed.put(path, object);
        }
        return super.cacheIfPossible(request, response, object);
    }

    @Override
    public Object getCachedObject(WebRequest request) {
        Object object = parsed.get(request.getUrl().getPath());
        return object != null ? object : super.getCachedObject(request);
    }
}
