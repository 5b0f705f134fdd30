package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Limits the memory that the cached objects of all kinds use together. Thread-safe. */
final class CacheBudget {
    private static final int LIMIT_MIB = 48;

    // Estimated bytes of heap, in addition to the text.
    private static final int PER_VALUE = 48; // a string's headers
    private static final int PER_OBJECT = 128; // a model object with its empty collections

    private final KubernetesSerialization serialization;

    // Guarded by this.
    private final Map<String, Long> usedByGroup = new HashMap<>();
    private long used;
    private @Nullable CacheOverflow overflow;

    CacheBudget(KubernetesSerialization serialization) {
        this.serialization = serialization;
    }

    /** Estimates the bytes of heap that an object uses. */
    long sizeOf(HasMetadata object) {
        return sizeOf(serialization.convertValue(object, JsonNode.class));
    }

    private static long sizeOf(JsonNode node) {
        long bytes =
                node.isObject() ? PER_OBJECT : PER_VALUE + node.asString("").length();
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            bytes += PER_VALUE + field.getKey().length();
        }
        for (JsonNode child : node) {
            bytes += sizeOf(child);
        }
        return bytes;
    }

    /** Returns whether the bytes fit. After the first refusal, the cache is incomplete, so nothing fits any more. */
    synchronized boolean reserve(HasMetadata object, long bytes) {
        if (overflow != null) {
            return false;
        }
        used += bytes;
        usedByGroup.merge(group(object), bytes, Long::sum);
        if (used > (long) LIMIT_MIB << 20) {
            Map.Entry<String, Long> largest = Collections.max(usedByGroup.entrySet(), Map.Entry.comparingByValue());
            markExceeded("they need more than %d MiB, and the %s need at least %d MiB"
                    .formatted(LIMIT_MIB, largest.getKey(), largest.getValue() >> 20));
        }
        return overflow == null;
    }

    /** Records that the cache is incomplete. The first {@linkplain CacheOverflow#cause cause} is kept. */
    synchronized void markExceeded(String cause) {
        if (overflow == null) {
            overflow = new CacheOverflow(cause);
        }
    }

    synchronized void release(HasMetadata object, long bytes) {
        used -= bytes;
        String group = group(object);
        usedByGroup.merge(group, -bytes, Long::sum);
        usedByGroup.remove(group, 0L);
    }

    synchronized Optional<CacheOverflow> overflow() {
        return Optional.ofNullable(overflow);
    }

    private static String group(HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        return object.getPlural() + (namespace == null ? "" : " in the namespace " + namespace);
    }
}
