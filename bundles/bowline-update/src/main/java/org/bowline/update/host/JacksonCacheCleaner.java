package org.bowline.update.host;

import com.fasterxml.jackson.databind.type.TypeFactory;
import java.util.Map;

/**
 * Evicts the classes of replaced modules from Jackson's type cache. Jackson caches the last 200 types read by any
 * module, and each cached type keeps its module's class loader alive.
 */
final class JacksonCacheCleaner {
    private Map<String, String> lastFeatures = Map.of();

    /** Clears the cache if the installed features have changed since the last call. */
    void clearIfChanged(Map<String, String> features) {
        if (!features.equals(lastFeatures)) {
            lastFeatures = features;
            TypeFactory.defaultInstance().clearCache();
        }
    }
}
