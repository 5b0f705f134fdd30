package org.bowline.driver.kubernetes.client;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.kubernetes.client.api.CacheOverflow;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.KubernetesConnection;
import org.jspecify.annotations.Nullable;

/**
 * This host's one connection to its API server, with the informer cache. It exists only on a control-plane node, from
 * the moment that its API server first runs, so other hosts never load the Kubernetes client.
 *
 * <p>Thread-safe. Only {@link #open} and {@link #close} block.
 */
public final class ApiConnection {
    private final Path kubeconfig;
    private final Runnable changed;

    // Written while holding the lock.
    private volatile @Nullable KubernetesConnection connection;
    private String credentials = "";

    /** @param changed called when the result of {@link #state} has changed; must not block */
    public ApiConnection(Path kubeconfig, Runnable changed) {
        this.kubeconfig = kubeconfig;
        this.changed = changed;
    }

    /** Connects, unless the connection is open and the kubeconfig is unchanged. The cache loads in the background. */
    public synchronized void open() throws IOException {
        String current = Files.readString(kubeconfig);
        if (connection != null && current.equals(credentials)) {
            return;
        }
        close();
        connection = KubernetesConnection.open(kubeconfig, changed);
        credentials = current;
        changed.run(); // the cache may have loaded before the field was set
    }

    /**
     * Disconnects and discards the cache. This must precede a recovery of etcd: resource versions can go backwards, and
     * a watch would not notice that objects have disappeared.
     */
    public synchronized void close() {
        KubernetesConnection old = connection;
        if (old != null) {
            connection = null;
            old.close();
            changed.run();
        }
    }

    /**
     * Returns a client with all permissions. Do not keep or close it.
     *
     * @throws RefusedException {@code kubernetes-unavailable} if the connection is not open
     */
    public KubernetesClient client() throws RefusedException {
        KubernetesConnection now = connection;
        if (now == null) {
            throw new RefusedException(
                    KubernetesRefusals.UNAVAILABLE, "The agent has not connected to its API server yet");
        }
        return now.client();
    }

    /** Returns the cause if {@link #state} is empty because the objects exceed a limit of the cache. */
    public Optional<CacheOverflow> overflow() {
        KubernetesConnection now = connection;
        return now == null ? Optional.empty() : now.overflow();
    }

    /** Returns the cached objects, which may be stale, or empty until they have been loaded. */
    public Optional<ClusterState> state() {
        KubernetesConnection now = connection;
        return now == null ? Optional.empty() : now.state();
    }
}
