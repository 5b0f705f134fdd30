package org.bowline.content.wire;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;

/**
 * Limits how many channels are served at the same time, in total and per host, because each one occupies a thread from
 * a pool shared by all protocols. When all slots are taken, the oldest channel is evicted in favour of a new one,
 * provided it has been open for more than a minute. This keeps releases from waiting behind bulk transfers.
 * Thread-safe.
 */
final class ServingSlots {
    private static final Duration MIN_TIME = Duration.ofMinutes(1);

    private final int max;
    private final int maxPerHost;
    private final LongSupplier nanoTime;
    private final Map<Channel, Long> taken = new LinkedHashMap<>(); // start times; guarded by this

    ServingSlots(int max, int maxPerHost, LongSupplier nanoTime) {
        this.max = max;
        this.maxPerHost = maxPerHost;
        this.nanoTime = nanoTime;
    }

    /**
     * Takes a slot, or returns false if none is available. The slot is held until {@link #release} is called. May block
     * while closing an evicted channel.
     */
    boolean take(Channel channel) {
        Channel oldest = null;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            if (held(channel.peer()) >= maxPerHost) {
                return false;
            }
            if (taken.size() >= max) {
                oldest = taken.keySet().iterator().next();
                if (now - Objects.requireNonNull(taken.get(oldest)) < MIN_TIME.toNanos()) {
                    return false;
                }
                taken.remove(oldest);
            }
            taken.put(channel, now);
        }
        if (oldest != null) {
            oldest.close();
        }
        return true;
    }

    private long held(HostId host) {
        return taken.keySet().stream()
                .filter(channel -> channel.peer().equals(host))
                .count();
    }

    /** Frees the channel's slot. */
    synchronized void release(Channel channel) {
        taken.remove(channel);
    }
}
