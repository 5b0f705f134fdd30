package org.bowline.driver.kubernetes.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Gives other modules administrative access to the Kubernetes cluster.
 *
 * <p>Thread-safe. Only {@link #eraseVolume} and {@link #importVolume} block. Methods that throw do so with a
 * {@link org.bowline.api.RefusedException}: {@code NO_CLUSTER}, {@code STARTING}, {@code USE_THE_LEADER} unless this
 * host is a control-plane node, or {@code kubernetes-unavailable}.
 */
@ProviderType
public interface KubernetesAccess {
    /** Returns the id of the group's cluster, or empty if the group has no Kubernetes cluster. */
    Optional<String> clusterId();

    /**
     * Returns a client with all permissions for this node's API server. Fails at once if that server is down. Do not
     * close the client, and do not keep it: it is replaced after a recovery and when the credentials change.
     */
    KubernetesClient api() throws IOException;

    /**
     * Returns the cached objects, which may be {@linkplain ClusterState#isStale stale}. Refuses with
     * {@code kubernetes-unavailable} until they have been loaded, which happens again after a recovery, and with
     * {@code kubernetes-cache-full} while they do not fit.
     */
    ClusterState state() throws IOException;

    /**
     * Registers a listener, which must not block. It is called when the objects or their staleness, {@link #nodes},
     * {@link #volumes} or the availability of {@link #api} have changed, and when this host stops being a node. Works
     * on any host.
     */
    Subscription watch(Runnable changed);

    /** Returns the path of the bundle's {@code helm} program. */
    Path helm();

    /** Returns the path of a kubeconfig for this node's API server, which exists whenever {@link #api} succeeds. */
    Path kubeconfig();

    /** Returns the nodes, in the same order on every host. */
    List<Node> nodes() throws IOException;

    /**
     * Returns the volumes that this cluster has created, including those on unreachable or removed nodes. The list is
     * the same instance until the group's state changes.
     */
    List<Volume> volumes();

    /** Like {@link #volumes}, but omits those that a restore or a move has replaced, according to {@link #state}. */
    List<Volume> currentVolumes() throws IOException;

    /**
     * Erases a volume whose claim has been deleted, and records that in the audit log. Blocks on the volume's host.
     *
     * @throws org.bowline.api.RefusedException also {@code volume-in-use}, {@code volume-reserved}, {@code STARTING} or
     *     {@code volume-not-erased}
     */
    void eraseVolume(Volume volume, Actor actor) throws IOException;

    /** Returns the directory that contains the files of a volume on this host. Works on any host. */
    Path volumePath(String name);

    /** Returns a path for assembling volumes, on their file system. It may not exist. Works on any host. */
    Path volumeStagingPath();

    /**
     * Atomically turns a directory below {@link #volumeStagingPath} into a volume. Works on any node.
     *
     * @param name {@code pvc-} followed by a new UUID
     * @param claim the claim that the volume is for, as {@code namespace/name}
     */
    void importVolume(String name, String claim, Path files) throws IOException;

    /**
     * Prevents this host from erasing the volumes that an operation needs, even if they have no PersistentVolume yet.
     * Without a subscription, as during a hot update, none of the cluster's volumes can be erased. Works on any host.
     * The caller closes the subscription.
     *
     * @param names returns the names of the volumes that are reserved now; called on any thread, and must not block
     */
    Subscription reserveVolumes(Supplier<Set<String>> names);

    /** Returns the start of a command line that runs a program in a container on this host. Works on any node. */
    List<String> execCommand(String containerId);

    /**
     * A node of the cluster.
     *
     * @param name the node's name in Kubernetes
     * @param lost whether neither the host's agent nor its kernel responds
     * @param servesApi whether the node is reachable and its API server is running
     * @param runsWorkloads whether ordinary pods can be scheduled on the node
     */
    record Node(
            String name,
            HostId host,
            String hostName,
            String address,
            boolean lost,
            boolean servesApi,
            boolean runsWorkloads) {}

    /**
     * A local volume.
     *
     * @param name the name of its PersistentVolume
     * @param claim the claim that it was created for, as {@code namespace/name}
     * @param bytes the approximate size of its files; 0 until its host has measured any data
     */
    record Volume(String name, String claim, HostId host, String hostName, long bytes) {
        /** Formats a volume's size. Zero is unknown, because a volume is first measured before its pod has started. */
        public static String describeSize(long bytes) {
            return bytes == 0 ? "unknown size" : CommandOutput.size(bytes);
        }

        /** Returns the claim's name without its namespace. */
        public String claimName() {
            return claim.substring(claim.indexOf('/') + 1);
        }
    }
}
