package org.bowline.itests.release;

/** Tracks the longest time between two successful responses. Thread-safe. */
final class LongestGap {
    private long lastGood = System.nanoTime(); // all fields are guarded by this
    private boolean failedSince;
    private long longest;

    /** Records a successful response. */
    synchronized void recordSuccess() {
        long now = System.nanoTime();
        if (failedSince) {
            longest = Math.max(longest, now - lastGood);
        }
        lastGood = now;
        failedSince = false;
    }

    /** Records a failed request. */
    synchronized void recordFailure() {
        failedSince = true;
    }

    /** Resets the measurement. An ongoing outage continues to count. */
    synchronized void begin() {
        longest = 0;
    }

    /** The longest outage in seconds, including an ongoing one; 0 if no request failed. */
    synchronized double seconds() {
        long open = failedSince ? System.nanoTime() - lastGood : 0;
        return Math.max(longest, open) / 1e9;
    }
}
