package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;

/** Turns fabric8's unchecked exceptions into checked ones, because an API server can fail on any day. Thread-safe. */
public final class ApiCalls {
    static final long PAGE_SIZE = 10; // objects of up to 1.5 MiB; a page is in the heap several times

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

    /** Like {@link #forEach}, but returns the wanted objects. The others are not kept in memory. */
    public static <T extends HasMetadata> List<T> list(
            Listable<? extends KubernetesResourceList<T>> source, Predicate<T> wanted) throws IOException {
        List<T> found = new ArrayList<>();
        forEach(source, object -> {
            if (wanted.test(object)) {
                found.add(object);
            }
        });
        return found;
    }

    /**
     * Reads a consistent list from the API server in small pages, and blocks until the last one.
     *
     * @param action receives each object on the calling thread, and may call the API server itself
     * @throws IOException see {@link #get}; some objects may have been passed to the action
     */
    public static <T extends HasMetadata> void forEach(
            Listable<? extends KubernetesResourceList<T>> source, Consumer<T> action) throws IOException {
        forEach(source, Long.MAX_VALUE, action);
    }

    /**
     * Like {@link #forEach(Listable, Consumer)}, but stops after the first objects, by namespace and name.
     *
     * @return whether the list has ended
     */
    public static <T extends HasMetadata> boolean forEach(
            Listable<? extends KubernetesResourceList<T>> source, long maxObjects, Consumer<T> action)
            throws IOException {
        ListOptions next = new ListOptions();
        long remaining = maxObjects;
        while (remaining > 0) {
            next.setLimit(Math.min(PAGE_SIZE, remaining));
            KubernetesResourceList<T> page = get(() -> source.list(next));
            run(() -> page.getItems().forEach(action));
            String cursor = page.getMetadata().getContinue();
            if (cursor == null || cursor.isEmpty()) {
                return true;
            }
            next.setContinue(cursor);
            remaining -= page.getItems().size();
        }
        return false;
    }

    /** Sends a request for which fabric8 has no method, and returns the response, whatever its status. */
    public static HttpResponse<byte[]> send(KubernetesClient api, HttpRequest request) throws IOException {
        try {
            return api.getHttpClient().sendAsync(request, byte[].class).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the Kubernetes API server");
        } catch (ExecutionException e) {
            throw new IOException("the Kubernetes API server does not respond", e.getCause());
        }
    }

    /** Returns the texts of the warnings in a response. */
    public static List<String> warnings(HttpResponse<?> response) {
        return response.headers("Warning").stream()
                .map(header -> header.replaceAll("^299 - \"|\"$", "").replace("\\\"", "\""))
                .toList();
    }

    /** Returns the HTTP status with which the server rejected a call, or 0 if the failure has another cause. */
    public static int status(IOException failure) {
        return failure.getCause() instanceof KubernetesClientException cause ? Math.max(0, cause.getCode()) : 0;
    }

    /** Explains why an asynchronous request failed, as a clause without exception text. */
    static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof KubernetesClientException rejected && rejected.getCode() > 0) {
                return "the API server responds with status " + rejected.getCode();
            }
            if (cause instanceof JacksonException && !(cause instanceof JacksonIOException)) {
                return "the API server's response cannot be parsed";
            }
            if (cause instanceof SSLException) {
                return "the TLS connection to the API server failed";
            }
        }
        return "the API server does not respond";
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
        boolean unreachable =
                failure.getCause() instanceof IOException || failure.getCause() instanceof JacksonIOException;
        return new IOException(
                unreachable ? "the Kubernetes API server does not respond" : failure.getMessage(), failure);
    }
}
