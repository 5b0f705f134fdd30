package org.bowline.content.sync;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.content.HostContentStatus;

/** Tracks the progress of one fetch. Thread-safe. */
final class FetchProgress {
    private static final double NEWEST = 0.5; // weight of the latest sample in the moving average

    private final long size;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private final Set<String> sources = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private long measuredAt = System.nanoTime();
    private long measured;
    private volatile double bytesPerSecond;

    FetchProgress(long size) {
        this.size = size;
    }

    /** Returns the size of the whole item in bytes. */
    long size() {
        return size;
    }

    /** Resets the progress to the given number of bytes. */
    void restart(long present) {
        done.set(present);
    }

    /** Records that a chunk has been stored. */
    void received(int bytes) {
        done.addAndGet(bytes);
        received.addAndGet(bytes);
    }

    /** Returns whether any chunk was received. */
    boolean isMoving() {
        return received.get() > 0;
    }

    void addSource(String source) {
        sources.add(source);
    }

    void removeSource(String source) {
        sources.remove(source);
    }

    /** Measures the rate since the last call. */
    synchronized void measure() {
        long now = System.nanoTime();
        long total = received.get();
        double seconds = (now - measuredAt) / 1e9;
        if (seconds < 0.2) {
            return;
        }
        double latest = (total - measured) / seconds;
        bytesPerSecond = bytesPerSecond == 0 ? latest : bytesPerSecond * (1 - NEWEST) + latest * NEWEST;
        measured = total;
        measuredAt = now;
    }

    long bytesLeft() {
        return size - Math.min(done.get(), size);
    }

    HostContentStatus status() {
        long left = bytesLeft();
        return new HostContentStatus(
                HostContentStatus.State.SYNCING,
                size == 0 ? 0 : (int) Math.min(99, (size - left) * 100 / size),
                left,
                sources.stream().sorted().findFirst().orElse(""),
                Math.round(bytesPerSecond),
                "",
                "");
    }
}
