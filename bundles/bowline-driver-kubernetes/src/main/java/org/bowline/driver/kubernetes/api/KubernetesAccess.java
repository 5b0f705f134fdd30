package org.bowline.driver.kubernetes.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Gives other modules administrative access to the Kubernetes cluster.
 *
 * <p>Thread-safe. No method blocks. Methods that throw do so with a {@link org.bowline.api.RefusedException}:
 * {@code NO_CLUSTER}, {@code STARTING}, {@code USE_THE_LEADER} unless this host is a control-plane node, or
 * {@code kubernetes-unavailable}.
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
     * Registers a listener, which must not block. It is called when the objects or their staleness, {@link #nodes} or
     * the availability of {@link #api} have changed, and when this host stops being a node. Works on any host.
     */
    Subscription watch(Runnable changed);

    /** Returns the path of the bundle's {@code helm} program. */
    Path helm();

    /** Returns the path of a kubeconfig for this node's API server, which exists whenever {@link #api} succeeds. */
    Path kubeconfig();

    /** Returns the nodes, in the same order on every host. */
    List<Node> nodes() throws IOException;

    /**
     * Returns the ids of the kubeconfigs that may change a namespace, without those for the whole cluster. They come
     * from the group's state, so their holders cannot hide them.
     */
    List<String> editorKubeconfigs(String namespace) throws IOException;

    /** Returns what the network can give to an application. */
    NetworkOffer network() throws IOException;

    /**
     * Derives 32 secret bytes from each set of keys that the cluster has had or is about to use. The first secret is
     * the current one, and a key rotation replaces it. The earlier ones follow from new to old. All control-plane nodes
     * have the same secrets, and so has a site backup. They are deleted with the cluster. Listeners are
     * {@linkplain #watch notified} of changes.
     *
     * @throws org.bowline.api.RefusedException {@link KubernetesRefusals#KEYS_OUTDATED} while this node catches up with
     *     a rotation that it missed
     */
    List<byte[]> deriveSecrets(String purpose) throws IOException;

    /** Returns the start of a command line that runs a program in a container on this host. Works on any node. */
    List<String> execCommand(String containerId);

    /**
     * A node of the cluster.
     *
     * @param name the node's name in Kubernetes
     * @param lost whether neither the host's agent nor its kernel responds
     * @param servesApi whether the node is reachable and its API server is running
     * @param runsWorkloads whether ordinary pods can be scheduled on the node
     * @param maintenance whether an admin is having the host rebooted, so that it is expected to return
     * @param networkProblem the first of the node's network checks that has failed
     */
    record Node(
            String name,
            HostId host,
            String hostName,
            String address,
            boolean lost,
            boolean servesApi,
            boolean runsWorkloads,
            boolean maintenance,
            Optional<NetworkProblem> networkProblem) {
        /** Creates a node that is not under maintenance, and has no network problem. */
        public Node(
                String name,
                HostId host,
                String hostName,
                String address,
                boolean lost,
                boolean servesApi,
                boolean runsWorkloads) {
            this(name, host, hostName, address, lost, servesApi, runsWorkloads, false, Optional.empty());
        }
    }

    /**
     * A path that does not work for the pods or the users of a node.
     *
     * @param services the {@code namespace/name} of the only Services that are affected; empty if all may be
     */
    record NetworkProblem(Reason reason, List<String> services) {}
}
