package org.bowline.update.host;

import com.fasterxml.jackson.databind.type.TypeFactory;
import java.util.Map;

/**
 * Has Jackson forget the classes of modules that were replaced: it keeps the last 200 types that any module has read,
 * and each keeps the whole class loader of its module.
 */
final class JacksonCacheCleaner {
    private Map<String, String> of = Map.of();

    /** Forgets all types if other features are installed than the last time; those in use are found again. */
    void forgetOthersThan(Map<String, String> features) {
        if (!features.equals(of)) {
            of = features;
            TypeFactory.defaultInstance().clearCache();
        }
    }
}
