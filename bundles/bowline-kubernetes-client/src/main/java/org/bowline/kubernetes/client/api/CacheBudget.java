package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Limits the memory that the cached objects of all kinds use together. Thread-safe. */
final class CacheBudget {
    static final int LIMIT_MIB = 48;

    // Estimated bytes of heap, in addition to the text.
    private static final int PER_QUOTE = 24; // half of a string's headers
    private static final int PER_OBJECT = 128; // a model object with its empty collections

    private final KubernetesSerialization serialization;

    // Guarded by this.
    private long used;
    private boolean exceeded;

    CacheBudget(KubernetesSerialization serialization) {
        this.serialization = serialization;
    }

    /** Estimates the bytes of heap that an object uses. */
    long sizeOf(HasMetadata object) {
        String json = serialization.asJson(object);
        long quotes = json.chars().filter(character -> character == '"').count();
        long objects = json.chars().filter(character -> character == '{').count();
        return json.length() + quotes * PER_QUOTE + objects * PER_OBJECT;
    }

    /** Returns whether the bytes fit. After the first refusal, the cache is incomplete, so nothing fits any more. */
    synchronized boolean reserve(long bytes) {
        used += bytes;
        exceeded |= used > (long) LIMIT_MIB << 20;
        return !exceeded;
    }

    /** Records that a response was too large to be read, so the cache is incomplete. */
    synchronized void markExceeded() {
        exceeded = true;
    }

    synchronized void release(long bytes) {
        used -= bytes;
    }

    synchronized boolean isExceeded() {
        return exceeded;
    }
}
