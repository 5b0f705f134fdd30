package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client for one API server, and the informers that keep a {@link ClusterState} current. They reconnect for as long
 * as the connection is open. Open a new connection after etcd has been restored, because watches cannot resume from a
 * revision that no longer exists.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-kubernetes-cache}. Whoever opens a connection closes it.
 */
public final class KubernetesConnection implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesConnection.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration FIRST_RELOAD_DELAY = Duration.ofSeconds(5);
    private static final Duration MAX_RELOAD_DELAY = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final Runnable changed;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-kubernetes-cache", this::round);

    private volatile Informers informers;
    private volatile long confirmedAt; // System.nanoTime()
    private volatile boolean loaded;
    private volatile @Nullable CacheOverflow lastOverflow; // stays set during a reload
    private volatile boolean closed;
    private volatile String lastError = "the API server does not respond";

    // Confined to the loop's thread.
    private final Backoff reloads = new Backoff(System::nanoTime, FIRST_RELOAD_DELAY, MAX_RELOAD_DELAY);
    private boolean reportedCurrent;
    private Future<?> check = CompletableFuture.completedFuture(null);

    private KubernetesConnection(KubernetesClient client, Runnable changed) {
        this.client = client;
        this.changed = changed;
        informers = newInformers();
    }

    /**
     * Starts loading the cache, without waiting for the server.
     *
     * @param kubeconfig see {@link Clients#open}
     * @param changed called on any thread when the cache has been loaded, an object has changed, or the cache has
     *     become stale or current. It must not block
     * @throws IOException if the kubeconfig cannot be read
     */
    public static KubernetesConnection open(Path kubeconfig, Runnable changed) throws IOException {
        KubernetesConnection connection = new KubernetesConnection(Clients.open(kubeconfig), changed);
        connection.informers.start(connection.loop::wake);
        connection.loop.start();
        return connection;
    }

    /** Returns the client, which the caller must not close. See {@link ApiCalls} for its errors. */
    public KubernetesClient client() {
        return client;
    }

    /**
     * Returns the cached objects, which may be stale, or empty until all kinds have been loaded once. Also empty while
     * there is an {@link #overflow}. Does not block.
     */
    public Optional<ClusterState> state() {
        if (!loaded) {
            return Optional.empty();
        }
        Duration age = age();
        return informers.indexes().map(indexes -> new ClusterState(indexes, age));
    }

    /**
     * Returns the limit that the objects exceed, if any. That lasts until the cache has been loaded again. Does not
     * block.
     */
    public Optional<CacheOverflow> overflow() {
        return informers.overflow().or(() -> Optional.ofNullable(lastOverflow));
    }

    /**
     * Stops the informers, without waiting for the server. The client is left to the garbage collector. Closing it
     * would make a concurrent request of another module throw a NullPointerException.
     */
    @Override
    public void close() {
        closed = true;
        loop.close();
        synchronized (this) { // a slow round may still be reloading
            informers.stop();
        }
    }

    private Informers newInformers() {
        return new Informers(client, this::notifyChanged, error -> lastError = error);
    }

    /** Discards a cache that has overflowed, and loads it again later, when objects may have been deleted. */
    private synchronized Duration reload(CacheOverflow overflow) {
        if (!informers.isStopped()) {
            LOG.error(
                    "The Kubernetes objects do not fit in the cache: {}. Use bowline kubectl to delete or scale down the largest workloads",
                    overflow.cause());
            informers.stop();
            lastOverflow = overflow;
            changed.run();
            return reloads.recordFailure();
        }
        if (reloads.isDue() && check.isDone() && !closed) {
            loaded = false;
            reportedCurrent = false;
            informers = newInformers();
            informers.start(loop::wake);
        }
        return RETRY_DELAY;
    }

    private void notifyChanged() {
        if (loaded && !closed) {
            changed.run();
        }
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - confirmedAt);
    }

    private Duration round() {
        Optional<CacheOverflow> overflow = informers.overflow();
        if (overflow.isPresent()) {
            return reload(overflow.get());
        }
        boolean current = loaded && age().compareTo(ClusterState.MAX_AGE) < 0;
        if (current != reportedCurrent) {
            reportedCurrent = current;
            if (current) {
                reloads.reset();
                lastOverflow = null;
                LOG.info("The cache of Kubernetes objects is current");
            } else {
                LOG.warn("The cache of Kubernetes objects is stale: {}", lastError);
            }
            notifyChanged();
        }
        Duration untilCheck = loaded ? CHECK_INTERVAL.minus(age()) : Duration.ZERO;
        if (untilCheck.compareTo(Duration.ZERO) > 0) {
            return untilCheck;
        }
        if (check.isDone() && informers.areWatching()) {
            check = startCheck();
        }
        return RETRY_DELAY;
    }

    /** An open watch is silent if the server hangs or etcd has no quorum. Reading one object needs both to work. */
    private Future<?> startCheck() {
        HttpClient http = client.getHttpClient();
        HttpRequest request = http.newHttpRequestBuilder()
                .uri(client.getMasterUrl() + "api/v1/namespaces/default")
                .timeout(ClusterState.MAX_AGE.toSeconds(), TimeUnit.SECONDS)
                .build();
        return http.sendAsync(request, byte[].class).whenComplete((response, error) -> {
            if (error != null) {
                LOG.debug("Cannot check the API server", error);
                lastError = ApiCalls.describe(error);
            } else if (!response.isSuccessful()) {
                lastError = "the API server responds with status " + response.code();
            } else {
                confirm();
            }
        });
    }

    private void confirm() {
        boolean wasStale = loaded && age().compareTo(ClusterState.MAX_AGE) >= 0;
        lastError = "the API server does not respond";
        confirmedAt = System.nanoTime();
        loaded = true;
        loop.wake();
        if (wasStale) {
            notifyChanged(); // a reader may have seen a stale state that the loop has not
        }
    }
}
