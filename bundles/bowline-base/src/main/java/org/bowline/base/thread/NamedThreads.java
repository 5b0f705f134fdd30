package org.bowline.base.thread;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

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

    /**
     * Creates a thread that forgets its task once it has finished. The JDK keeps the task, and Felix's class loaders
     * can keep a finished thread. Together, they would keep the state of a module that has been replaced.
     */
    @Override
    public Thread newThread(Runnable task) {
        AtomicReference<@Nullable Runnable> pending = new AtomicReference<>(task);
        Runnable once = () -> Objects.requireNonNull(pending.getAndSet(null)).run();
        Thread thread = new Thread(null, once, name, stack);
        thread.setDaemon(true);
        return thread;
    }
}
