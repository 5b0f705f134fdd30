package org.bowline.peers;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** A thread factory that simulates a thread shortage: the n-th thread fails to start. */
public final class FailingThreadFactory implements ThreadFactory {
    private final int number;
    private final AtomicInteger starts = new AtomicInteger();

    /** @param number the position of the thread that fails, starting at 1 */
    public FailingThreadFactory(int number) {
        this.number = number;
    }

    /** Whether the failure has occurred. */
    public boolean hasFailed() {
        return starts.get() >= number;
    }

    @Override
    public Thread newThread(Runnable work) {
        if (starts.incrementAndGet() == number) {
            // Java's thread pools do not call Thread.start, so the error cannot be thrown from there.
            throw new OutOfMemoryError("unable to create native thread");
        }
        return new Thread(work);
    }
}
