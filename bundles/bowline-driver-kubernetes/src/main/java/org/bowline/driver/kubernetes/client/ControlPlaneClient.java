package org.bowline.driver.kubernetes.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.peers.Peers;
import org.bowline.base.rpc.Rpc;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;

/** Sends a node's requests to the agents of the other control-plane nodes. Thread-safe. */
public record ControlPlaneClient(Peers peers, NodeReports reports) {
    public static final String PROTOCOL = "kubernetes/1";

    private static final int MAX_RESPONSE = 8 << 10; // bytes

    /** The requests between nodes. Unless stated otherwise, only a control-plane node serves them. */
    public enum Operation {
        /** Signs a worker's key. */
        SIGN("its certificates"),
        /** Returns the cluster's keys to another control-plane node. */
        KEYS("the cluster's keys"),
        /** Adds the client to etcd as a learner, and returns its {@link Etcd.Admission}. */
        ADD_MEMBER("admission to etcd"),
        /** Returns etcd's members, including learners. */
        MEMBERS("etcd's list of members"),
        /** Makes the client a voting member of etcd. */
        PROMOTE_MEMBER("etcd to catch up"),
        /** Defragments the server's etcd member if that is due. */
        DEFRAGMENT("the defragmentation of etcd"),
        /** Returns the targets of the network checks. */
        CHECK_TARGETS("the targets of its checks"),
        /** Runs the server's network checks. A worker serves this too. */
        CHECK_NETWORK("a network check"),
        /** Writes to the volume of a test pod on the server. A worker serves this too. */
        CHECK_VOLUME("a volume check"),
        /** Returns the cluster's status. */
        STATUS("the cluster's status");

        private final String awaited;

        Operation(String awaited) {
            this.awaited = awaited;
        }

        /**
         * Returns whether a node serves this request. Only a control-plane node that stays may get the keys or join
         * etcd.
         */
        public boolean isAllowed(NodeSpec server, Peer client) {
            boolean forAnyNode = this == SIGN || this == STATUS || this == CHECK_TARGETS;
            boolean privileged = client.role() == NodeRole.CONTROL_PLANE && !server.isLeaving(client);
            boolean servedByWorker = this == CHECK_NETWORK || this == CHECK_VOLUME;
            return (server.isControlPlane() || servedByWorker) && (forAnyNode || privileged);
        }
    }

    /** Sends a request to one node, and waits up to the timeout for its response. */
    public <T> T call(Peer node, Operation operation, Object argument, Class<T> type, Duration timeout)
            throws IOException {
        return new Rpc(peers, PROTOCOL, timeout, MAX_RESPONSE).call(node.host(), operation, argument, type);
    }

    /**
     * Tries each reachable control-plane node until one succeeds.
     *
     * @throws NotReadyException if none does; the message includes the first error
     */
    public <T> T call(NodeSpec spec, Operation operation, Object argument, Class<T> type) throws NotReadyException {
        return callAny(spec.otherControlPlane(), operation, argument, type);
    }

    /** Like {@link #call(NodeSpec, Operation, Object, Class)}, but tries only the given nodes. */
    public <T> T callAny(List<Peer> nodes, Operation operation, Object argument, Class<T> type)
            throws NotReadyException {
        List<String> errors = new ArrayList<>();
        for (Peer node : nodes) {
            if (reports.snapshot().isReachable(node)) {
                try {
                    return new Rpc(peers, PROTOCOL).call(node.host(), operation, argument, type);
                } catch (IOException e) {
                    errors.add(node.name() + ": " + e.getMessage());
                }
            }
        }
        errors.add("no other control-plane node is reachable");
        throw new NotReadyException("The node is waiting for " + operation.awaited + " (" + errors.get(0) + ")");
    }
}
