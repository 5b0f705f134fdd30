package org.bowline.installer;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.base.thread.NamedThreads;

/** Calls the features service on a separate thread, because a module that hangs on activation blocks the call. */
final class FeatureServiceCalls implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor(new NamedThreads("bowline-installer", 0));

    /** @throws TimeoutException if the call does not return in time; it may still be running and block later calls */
    <T> T within(Duration limit, Callable<T> call) throws Exception {
        Future<T> future = thread.submit(call);
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
