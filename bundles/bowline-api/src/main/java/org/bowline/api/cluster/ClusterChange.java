package org.bowline.api.cluster;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/** What is to become of the group's cluster. */
public sealed interface ClusterChange {
    /**
     * A cluster of linked, Ready and Synced hosts.
     *
     * @param name 1 to 63 of {@code a-z}, {@code 0-9} and dash, as a DNS label
     * @param driver name of the {@link RoleDriver}
     * @param content what that runs; empty if it needs none
     * @param nodes who takes part, and as what; the host that is asked must be one of an odd number of control-plane
     *     nodes
     */
    record Create(String name, String driver, Optional<Digest> content, Map<HostId, NodeRole> nodes)
            implements ClusterChange {
        public Create {
            nodes = Map.copyOf(nodes);
        }
    }

    /** More linked, Ready and Synced hosts take part. */
    record Add(Map<HostId, NodeRole> nodes) implements ClusterChange {
        public Add {
            nodes = Map.copyOf(nodes);
        }
    }

    /** A host goes back to Ready, also one that will not return. It stays linked. */
    record Remove(HostId node) implements ClusterChange {}

    /** Another host takes the role of one that goes back to Ready. */
    record Replace(HostId node, HostId by) implements ClusterChange {}

    /**
     * The nodes change to another version, one after the other, and keep their data.
     *
     * @param content what the cluster's driver is to run
     * @param workersFirst whether the workers go before the control-plane nodes
     */
    record Upgrade(Digest content, boolean workersFirst) implements ClusterChange {}

    /** The nodes go back to the version before the last upgrade, in the same way. */
    record Rollback() implements ClusterChange {}

    /** One node ends what it runs and starts it again; its data stays. */
    record Restart(HostId node) implements ClusterChange {}

    /** All hosts go back to Ready and stay linked; the host that is asked leads them from then on. */
    record Delete() implements ClusterChange {}
}
