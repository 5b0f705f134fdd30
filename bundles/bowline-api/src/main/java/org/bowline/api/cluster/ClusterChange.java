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

    /** Removes a node, even one that is permanently offline. The host returns to Ready and stays linked. */
    record Remove(HostId node) implements ClusterChange {}

    /** Moves a node's role to another host. The replaced host returns to Ready. */
    record Replace(HostId node, HostId by) implements ClusterChange {}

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
