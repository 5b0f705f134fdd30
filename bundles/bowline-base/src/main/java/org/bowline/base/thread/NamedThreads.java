package org.bowline.base.thread;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;

/**
 * Creates daemon threads with a fixed name.
 *
 * @param name the thread name, such as {@code bowline-peers-watch}
 * @param stack the stack size in bytes, or 0 for the JVM's default
 */
public record NamedThreads(String name, long stack) implements ThreadFactory {
    /**
     * A stack size in bytes that is large enough for a handshake and JSON parsing, yet small enough to allow 1000
     * threads.
     */
    public static final long SMALL_STACK = 512 << 10;

    public NamedThreads(String name) {
        this(name, SMALL_STACK);
    }

    /** Starts a thread with the JVM's default stack size. */
    public static Thread start(String name, Runnable task) {
        Thread thread = new NamedThreads(name, 0).newThread(task);
        thread.start();
        return thread;
    }

    /** Waits up to the timeout for a thread to exit. Returns immediately if it is the current thread. */
    public static void join(Thread thread, Duration timeout) {
        if (thread == Thread.currentThread()) {
            return;
        }
        try {
            thread.join(timeout.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(null, task, name, stack);
        thread.setDaemon(true);
        return thread;
    }
}
