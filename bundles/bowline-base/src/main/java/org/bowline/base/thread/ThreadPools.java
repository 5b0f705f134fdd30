package org.bowline.base.thread;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates thread pools that use {@link NamedThreads}. Idle worker threads exit. */
public final class ThreadPools {
    private static final long IDLE_SECONDS = 5;

    private ThreadPools() {}

    /** Returns a bounded pool with an unbounded queue. Tasks that are submitted after shutdown are discarded. */
    public static ThreadPoolExecutor queued(String name, int maxThreads) {
        ThreadPoolExecutor pool = awaited(name, maxThreads);
        pool.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return pool;
    }

    /** Like {@link #queued}, but rejects tasks after shutdown, because their callers wait for the results. */
    public static ThreadPoolExecutor awaited(String name, int maxThreads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                maxThreads,
                maxThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new NamedThreads(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns a bounded pool without a queue. Tasks are rejected if all threads are busy or the pool is shut down. */
    public static ThreadPoolExecutor direct(String name, int maxThreads) {
        return new ThreadPoolExecutor(
                0, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), new NamedThreads(name));
    }

    /** Returns a single-threaded scheduler. Delayed tasks and new tasks are discarded after shutdown. */
    public static ScheduledThreadPoolExecutor timer(String name) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, new NamedThreads(name));
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return timer;
    }

    /** Runs a task once after a delay. An exception goes to the thread's handler, instead of an unread future. */
    public static void schedule(ScheduledExecutorService timer, Runnable task, Duration delay) {
        var _ = timer.schedule(() -> runAndReport(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Repeats a task until the timer is shut down. An exception goes to the thread's handler, and does not end the
     * repetition.
     *
     * @param delay the time before the first run
     * @param pause the time from the end of one run to the start of the next
     */
    public static void repeat(ScheduledExecutorService timer, Runnable task, Duration delay, Duration pause) {
        var _ = timer.scheduleWithFixedDelay(
                () -> runAndReport(task), delay.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void runAndReport(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) { // for example, no thread can be created
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }
}
