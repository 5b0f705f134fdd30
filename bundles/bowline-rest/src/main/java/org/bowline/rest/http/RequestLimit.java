package org.bowline.rest.http;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits concurrent requests, both in total and per client, so that threads remain available for other requests.
 * Thread-safe.
 */
public final class RequestLimit {
    private final int max;
    private final int maxPerClient;
    private final Map<String, Integer> byClient = new HashMap<>(); // guarded by this
    private int total; // guarded by this

    public RequestLimit(int max, int maxPerClient) {
        this.max = max;
        this.maxPerClient = maxPerClient;
    }

    /**
     * Returns whether another request may start. If so, the caller must call {@link #leave} with the same arguments.
     *
     * @param exempt whether the request is exempt from the total limit
     */
    public synchronized boolean enter(String client, boolean exempt) {
        int count = byClient.getOrDefault(client, 0);
        if ((!exempt && total >= max) || count >= maxPerClient) {
            return false;
        }
        byClient.put(client, count + 1);
        total += exempt ? 0 : 1;
        return true;
    }

    public synchronized void leave(String client, boolean exempt) {
        total -= exempt ? 0 : 1;
        byClient.computeIfPresent(client, (key, count) -> count > 1 ? count - 1 : null);
    }
}
