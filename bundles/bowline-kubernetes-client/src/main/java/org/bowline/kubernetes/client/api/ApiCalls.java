package org.bowline.kubernetes.client.api;

import com.fasterxml.jackson.core.JacksonException;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns fabric8's unchecked exceptions into checked ones, because an API server can fail on any day. Thread-safe. */
public final class ApiCalls {
    private ApiCalls() {}

    /**
     * Makes a call and returns its result, which is null if fabric8 reports a missing object that way.
     *
     * @throws IOException with the server's message, and the {@link KubernetesClientException} as its cause
     * @throws InterruptedIOException if the thread was interrupted; it stays interrupted
     */
    public static <T extends @Nullable Object> T get(Supplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (KubernetesClientException e) {
            throw checked(e);
        }
    }

    /** Like {@link #get}, for a call without a result. */
    public static void run(Runnable call) throws IOException {
        try {
            call.run();
        } catch (KubernetesClientException e) {
            throw checked(e);
        }
    }

    /** Returns the HTTP status with which the server rejected a call, or 0 if the failure has another cause. */
    public static int status(IOException failure) {
        return failure.getCause() instanceof KubernetesClientException cause ? Math.max(0, cause.getCode()) : 0;
    }

    private static IOException checked(KubernetesClientException failure) {
        if (Thread.currentThread().isInterrupted()) {
            IOException interrupted =
                    new InterruptedIOException("interrupted while waiting for the Kubernetes API server");
            interrupted.initCause(failure);
            return interrupted;
        }
        Status status = failure.getStatus();
        if (status != null && status.getMessage() != null) {
            return new IOException(status.getMessage(), failure);
        }
        boolean unreachable = failure.getCause() instanceof IOException cause && !(cause instanceof JacksonException);
        return new IOException(
                unreachable ? "the Kubernetes API server does not respond" : failure.getMessage(), failure);
    }
}
