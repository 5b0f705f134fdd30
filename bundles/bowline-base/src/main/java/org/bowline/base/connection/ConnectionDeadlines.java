package org.bowline.base.connection;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;

/**
 * Closes connections that exceed a deadline. A socket timeout applies to each read separately, so a peer could
 * otherwise keep a connection open indefinitely by sending one byte at a time.
 *
 * <p>Thread-safe. Uses one thread, which exits when it is idle.
 */
public final class ConnectionDeadlines implements Closeable {
    private static final long IDLE_SECONDS = 10;

    private final ScheduledThreadPoolExecutor timer;

    public ConnectionDeadlines(String threadName) {
        timer = new ScheduledThreadPoolExecutor(1, new NamedThreads(threadName));
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Returns the timer, which callers may also use for other short tasks. */
    public ScheduledExecutorService timer() {
        return timer;
    }

    /**
     * Closes a connection after the given time, unless the returned deadline is closed first.
     *
     * @param close closes the connection and aborts any blocked reads and writes
     * @throws IOException if this object has been closed
     */
    public Deadline closeAfter(Duration time, Runnable close) throws IOException {
        Deadline deadline = new Deadline(close);
        return start(deadline, () -> timer.schedule(deadline::expire, time.toMillis(), TimeUnit.MILLISECONDS));
    }

    /**
     * Closes a connection as soon as a condition is true. The condition is polled at the given interval until the
     * returned deadline is closed.
     *
     * @throws IOException if this object has been closed
     */
    public Deadline closeWhen(BooleanSupplier due, Duration interval, Runnable close) throws IOException {
        Deadline deadline = new Deadline(close);
        Runnable check = () -> {
            if (due.getAsBoolean()) {
                deadline.expire();
            }
        };
        long millis = interval.toMillis();
        return start(deadline, () -> timer.scheduleWithFixedDelay(check, millis, millis, TimeUnit.MILLISECONDS));
    }

    private static Deadline start(Deadline deadline, Supplier<ScheduledFuture<?>> schedule) throws IOException {
        try {
            deadline.pending = schedule.get();
            return deadline;
        } catch (RejectedExecutionException e) {
            throw new IOException("this host's transport has stopped", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** Returns the exception for a connection attempt that exceeded the given timeout. */
    public static IOException timeoutException(Duration timeout, IOException cause) {
        IOException late = new SocketTimeoutException("no response within " + timeout.toMillis() + " ms");
        late.initCause(cause);
        return late;
    }

    /** The deadline of one connection. */
    public static final class Deadline implements AutoCloseable {
        private final Runnable closeConnection;
        private volatile @Nullable ScheduledFuture<?> pending;
        private volatile boolean expired;

        private Deadline(Runnable closeConnection) {
            this.closeConnection = closeConnection;
        }

        private void expire() {
            expired = true; // set first, so that a blocked thread sees it when the connection closes
            closeConnection.run();
        }

        /** Returns whether the connection was closed because this deadline expired. */
        public boolean expired() {
            return expired;
        }

        @Override
        public void close() {
            ScheduledFuture<?> task = pending;
            if (task != null) {
                task.cancel(false);
            }
        }
    }
}
