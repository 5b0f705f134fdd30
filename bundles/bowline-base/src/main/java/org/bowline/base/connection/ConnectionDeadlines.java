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
 * Closes connections that take too long. A socket's own timeout bounds each read, so a peer that sends a byte now and
 * then could take for ever.
 *
 * <p>Owns one thread, which ends when nothing has waited for a while. Safe for use by any thread.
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

    /** Runs other short tasks too. */
    public ScheduledExecutorService timer() {
        return timer;
    }

    /**
     * Closes a connection after that time, unless the deadline is closed before.
     *
     * @param close ends every read and write that waits on the connection
     * @throws IOException if this was closed
     */
    public Deadline closeAfter(Duration time, Runnable close) throws IOException {
        Deadline deadline = new Deadline(close);
        return started(deadline, () -> timer.schedule(deadline::expire, time.toMillis(), TimeUnit.MILLISECONDS));
    }

    /**
     * Closes a connection once that is due, and looks for it in these intervals until the deadline is closed.
     *
     * @throws IOException if this was closed
     */
    public Deadline closeOnce(BooleanSupplier due, Duration interval, Runnable close) throws IOException {
        Deadline deadline = new Deadline(close);
        Runnable look = () -> {
            if (due.getAsBoolean()) {
                deadline.expire();
            }
        };
        long millis = interval.toMillis();
        return started(deadline, () -> timer.scheduleWithFixedDelay(look, millis, millis, TimeUnit.MILLISECONDS));
    }

    private static Deadline started(Deadline deadline, Supplier<ScheduledFuture<?>> schedule) throws IOException {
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

    /** What the failure of a dial means that had so much time. */
    public static IOException late(Duration timeout, IOException cause) {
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
            expired = true; // before whoever waits on the connection can see it closed
            closeConnection.run();
        }

        /** Whether the time was up, and the connection is closed for that reason. */
        public boolean expired() {
            return expired;
        }

        @Override
        public void close() {
            ScheduledFuture<?> waiting = pending;
            if (waiting != null) {
                waiting.cancel(false);
            }
        }
    }
}
