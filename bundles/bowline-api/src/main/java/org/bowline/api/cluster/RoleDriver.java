package org.bowline.api.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs a node's role in a cluster. Register a driver as a service; the cluster module discovers it through the
 * whiteboard pattern. A cluster keeps the same driver for its entire lifetime.
 *
 * <p>{@link #reconcile} and {@link #stop} are called sequentially on a single thread. All other methods may be called
 * concurrently with them. A call may take up to a minute, but a slow call delays only this host's role. Processes that
 * a driver starts must outlive the driver's module: after an update, the new driver adopts the running processes when
 * it reconciles.
 */
@ConsumerType
public interface RoleDriver {
    /** Returns the driver name, which must never change: 1 to 32 lower-case letters and hyphens. */
    String name();

    /**
     * Returns the kind of content that this driver can run.
     *
     * @since 2.0
     */
    default Kind kind() {
        return Kind.PROVIDER;
    }

    /**
     * Validates the content before a cluster is created. The content is untrusted, so parse it inside
     * {@link org.bowline.api.content.ContentStore#parse}, with limits on memory and time.
     *
     * @param content the content item; empty if none was specified
     * @return a human-readable title
     * @throws org.bowline.api.RefusedException {@code PROVIDER_INVALID} with the error and its location, or
     *     {@code CONTENT_NOT_HERE}
     */
    String inspect(Optional<Digest> content) throws IOException;

    /**
     * Resolves the image names in the content to their current digests, omitting names that cannot be resolved. The
     * digests become part of the cluster's version, so a later upload with the same tag has no effect until an upgrade.
     * Archives that contain these images cannot be removed while the cluster needs that version.
     *
     * @since 2.0
     */
    default Map<String, Digest> images(Digest content) throws IOException {
        return Map.of();
    }

    /**
     * Returns whether a node may join only after a running control-plane node has {@linkplain #admit admitted} it, as
     * in a replicated database. If such a node does not start in time, it is expelled and its data is erased. If this
     * method returns false, all nodes start simultaneously.
     *
     * @since 2.0
     */
    default boolean joinsInOrder() {
        return true;
    }

    /**
     * Returns the parameters that a cluster of this driver accepts, in display order. The defaults may depend on this
     * host. This method is called every few seconds, so it must be cheap. The cluster module checks names, lengths and
     * flags; {@link #check} validates everything else.
     */
    default List<ClusterParameter> parameters() {
        return List.of();
    }

    /**
     * Returns whether the nodes store user data that a {@link ClusterStorage} manages.
     *
     * @since 4.0
     */
    default boolean hasStorage() {
        return false;
    }

    /**
     * Checks whether this host could run content that {@link #inspect} has accepted. It is called on each affected host
     * to build a plan, so it must not change anything, must not run code from the content, and should finish within a
     * few seconds. A host that takes more than a minute is reported as unreachable.
     *
     * @throws org.bowline.api.RefusedException to report an unmet prerequisite
     * @since 2.0
     */
    default Preflight check(Placement planned) throws IOException {
        return Preflight.PASSED;
    }

    /**
     * Brings this host to the desired state by starting what is missing and stopping what is no longer needed. It is
     * called repeatedly, even if nothing has changed, so it must be idempotent. During an upgrade the content changes;
     * the driver must keep the data, and must report the role as running only once the new version is running.
     *
     * @return the current state of the role
     * @throws IOException if the desired state cannot currently be reached; the call is retried
     */
    RoleState reconcile(Assignment desired) throws IOException;

    /** Returns the role's current health problem, or empty if it is healthy. Must not block. */
    Optional<Reason> health();

    /**
     * Returns the health of the whole cluster, or empty if this host cannot tell. It is called after each
     * {@link #reconcile}, is shown on all hosts, and never makes this host unhealthy. Must not block.
     *
     * @since 4.0
     */
    default Optional<ClusterHealth> clusterHealth() {
        return Optional.empty();
    }

    /**
     * Returns the log output of the role's programs on this host, without waiting for new output.
     *
     * @param component the program whose output to return; empty for the default. The name is untrusted
     * @param lines the maximum number of recent lines to return
     * @param after the cursor of an earlier page, to return only newer lines. The cursor is untrusted; if it is empty
     *     or invalid, return the most recent lines
     * @throws RefusedException if the component is unknown
     * @since 2.0
     */
    default LogPage logs(String component, int lines, String after) throws IOException {
        if (!component.isEmpty()) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID, "The " + name() + " driver has no log components. Omit the component");
        }
        return LogPage.EMPTY;
    }

    /** Returns whether this driver implements {@link #credentials}. If not, the Local UI does not offer them. */
    default boolean hasCredentials() {
        return false;
    }

    /**
     * Returns the credentials, such as a kubeconfig, that a deployer needs to access the workload on this host. They
     * are keyed by name and limited to 64 KiB in total.
     *
     * @since 2.0
     */
    default Map<String, String> credentials() throws IOException {
        return Map.of();
    }

    /**
     * Returns the changes, warnings and refusals of a key rotation, or empty if this driver cannot rotate its keys. It
     * is called on the host that builds the plan, which need not be a node, and must not change anything.
     *
     * <p>A driver's keys follow the cluster secret: when {@link Cluster#secretHash} differs from the one for which the
     * keys were made, {@link #reconcile} replaces all of them. The secret may change again before that has finished.
     *
     * @since 4.0
     */
    default Optional<Plan> planKeyRotation() {
        return Optional.empty();
    }

    /**
     * Returns what this node's key rotation is doing or waiting for. The result is empty once the node accepts only
     * keys that were made for the secret of the last reconciled {@link Assignment}. It is called after each
     * {@link #reconcile}. Must not block.
     *
     * <p>A rotation ends once the result is empty on all reachable control-plane nodes, so those should wait for the
     * workers, for a limited time.
     *
     * @since 4.0
     */
    default Optional<String> keyRotation() {
        return Optional.empty();
    }

    /**
     * Stops everything that this driver is running on this host, if anything, and waits for the shutdown to finish.
     * Unless {@code erase} is set, a provider may request that its child processes be left running.
     *
     * @param erase whether to also delete the role's data, for example because the host has left the cluster
     */
    void stop(boolean erase) throws IOException;

    /**
     * Prepares the cluster for a new node. It is called on one control-plane node before the new node starts its role,
     * and again if the new node fails to start. It is not called for the first node.
     *
     * @param own this host's assignment
     * @param node the joining node
     */
    default void admit(Assignment own, Assignment.Peer node) throws IOException {}

    /**
     * Throws while a leaving node has to keep working, for example until its replacement has joined. It is called like
     * {@link #expel}, before each {@link ClusterStorage#evacuate}, and must not change anything.
     *
     * @since 4.0
     */
    default void checkExpel(Assignment own, Assignment.Peer node) throws IOException {}

    /**
     * Removes a node from the running cluster software. It is called on one control-plane node, before the leaving node
     * stops its role. The leaving node may be unreachable. If this method throws, the message is shown on the node and
     * the call is repeated every 2 seconds, so a driver can throw while it waits for the node to drain.
     *
     * @param own this host's assignment; its role may be down or not yet reconciled
     * @param node the leaving node
     */
    default void expel(Assignment own, Assignment.Peer node) throws IOException {}
}
