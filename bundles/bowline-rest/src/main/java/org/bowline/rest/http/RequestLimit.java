package org.bowline.rest.http;

import java.util.HashMap;
import java.util.Map;

/** Limits concurrent requests, in total and for each client, so that threads are left for others. Thread-safe. */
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
     * Whether one more request may begin; if so, {@link #leave} must follow with the same arguments.
     *
     * @param exempt whether only the limit for each client applies
     */
    public synchronized boolean enter(String client, boolean exempt) {
        int own = byClient.getOrDefault(client, 0);
        if (!exempt && total >= max || own >= maxPerClient) {
            return false;
        }
        byClient.put(client, own + 1);
        total += exempt ? 0 : 1;
        return true;
    }

    public synchronized void leave(String client, boolean exempt) {
        total -= exempt ? 0 : 1;
        byClient.computeIfPresent(client, (key, own) -> own > 1 ? own - 1 : null);
    }
}
