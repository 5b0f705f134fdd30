package org.bowline.api.cluster;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/** A requested change to the group's cluster. */
public sealed interface ClusterChange {
    /**
     * Creates a cluster from linked hosts that are Ready and Synced.
     *
     * @param name a DNS label: 1 to 63 lower-case letters, digits and hyphens
     * @param driver the name of the {@link RoleDriver}
     * @param content the content item that the driver runs; empty if it does not need one
     * @param nodes the role of each host. The number of control-plane nodes must be odd, and the host that receives the
     *     request must be one of them
     * @param parameters the values of the driver's {@linkplain RoleDriver#parameters parameters}; omitted ones get
     *     their defaults
     */
    record Create(
            String name,
            String driver,
            Optional<Digest> content,
            Map<HostId, NodeRole> nodes,
            Map<String, String> parameters)
            implements ClusterChange {
        public Create {
            nodes = Map.copyOf(nodes);
            parameters = Map.copyOf(parameters);
        }
    }

    /**
     * Changes {@linkplain ClusterParameter#changeable changeable} parameters on all nodes at once.
     *
     * @param parameters the new values by name; omitted parameters keep their values
     */
    record Configure(Map<String, String> parameters) implements ClusterChange {
        public Configure {
            parameters = Map.copyOf(parameters);
        }
    }

    /** Adds linked hosts that are Ready and Synced to the cluster. */
    record Add(Map<HostId, NodeRole> nodes) implements ClusterChange {
        public Add {
            nodes = Map.copyOf(nodes);
        }
    }

    /**
     * A change that takes a host out of the cluster.
     *
     * @since 4.0
     */
    sealed interface Departure extends ClusterChange {
        /** Returns the host that leaves. */
        HostId node();

        /**
         * Returns whether the host was stolen. If so, it is unlinked at once and never contacted, its data is restored
         * from copies, and the keys are rotated. Otherwise, it returns to Ready and stays linked.
         */
        boolean stolen();

        /** Returns the host that takes its place, if any. */
        default Optional<HostId> successor() {
            return Optional.empty();
        }
    }

    /** Removes a node, even one that is permanently offline. A stolen host need not be a node any more. */
    record Remove(HostId node, boolean stolen) implements Departure {
        /** Removes a node that was not stolen. */
        public Remove(HostId node) {
            this(node, false);
        }
    }

    /** Moves a node's role and data to another host. The data of an unreachable node is restored from copies. */
    record Replace(HostId node, HostId by, boolean stolen) implements Departure {
        /** Replaces a node that was not stolen. */
        public Replace(HostId node, HostId by) {
            this(node, by, false);
        }

        @Override
        public Optional<HostId> successor() {
            return Optional.of(by);
        }
    }

    /**
     * Replaces the cluster secret, and with it the {@linkplain RoleDriver#planKeyRotation driver's keys}.
     *
     * @since 4.0
     */
    record RotateKeys() implements ClusterChange {}

    /**
     * Upgrades the nodes to another version, one at a time. The nodes keep their data.
     *
     * @param content the content item with the new version
     * @param workersFirst whether to upgrade the workers before the control-plane nodes
     */
    record Upgrade(Digest content, boolean workersFirst) implements ClusterChange {}

    /** Reverts the nodes, one at a time, to the version they ran before the last upgrade. */
    record Rollback() implements ClusterChange {}

    /** Restarts the role on one node. The node keeps its data. */
    record Restart(HostId node) implements ClusterChange {}

    /**
     * Deletes the cluster. All hosts return to Ready and stay linked, and the host that receives the request becomes
     * the only leader.
     */
    record Delete() implements ClusterChange {}
}
