package org.bowline.api;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The bytes that all {@link MemoryBudget}s share. Thread-safe.
 *
 * <p>Only one task at a time may wait. Tasks keep their memory while they wait, so two of them could wait for each
 * other. Refusing the second one frees its memory for the first.
 */
final class MemoryPool {
    private final Duration maxWait;
    private long free; // bytes; guarded by this
    private boolean hasWaiter; // guarded by this

    MemoryPool(long bytes, Duration maxWait) {
        this.free = bytes;
        this.maxWait = maxWait;
    }

    /** Takes all of the bytes, or returns false and takes none. An interrupt ends the wait, and stays set. */
    synchronized boolean acquire(long bytes) {
        if (bytes > free && !hasWaiter) {
            awaitFree(bytes);
        }
        if (bytes > free) {
            return false;
        }
        free -= bytes;
        return true;
    }

    private void awaitFree(long bytes) {
        long deadline = System.nanoTime() + maxWait.toNanos();
        hasWaiter = true;
        try {
            while (bytes > free && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hasWaiter = false;
        }
    }

    synchronized void release(long bytes) {
        free += bytes;
        notifyAll();
    }
}
