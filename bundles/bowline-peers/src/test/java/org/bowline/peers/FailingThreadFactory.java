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
        return new Thread(work) {
            @Override
            public void start() {
                if (starts.incrementAndGet() == number) {
                    throw new OutOfMemoryError("unable to create native thread");
                }
                super.start();
            }
        };
    }
}
