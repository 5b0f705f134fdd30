package org.bowline.driver.kubernetes.client;

import java.io.IOException;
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

    /** The requests that a control-plane node serves. */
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
            boolean forAnyNode = this == SIGN || this == STATUS;
            boolean privileged = client.role() == NodeRole.CONTROL_PLANE && !server.isLeaving(client);
            return server.isControlPlane() && (forAnyNode || privileged);
        }
    }

    /**
     * Tries each reachable control-plane node until one succeeds.
     *
     * @throws NotReadyException if none does; the message includes the first error
     */
    public <T> T call(NodeSpec spec, Operation operation, Object argument, Class<T> type) throws NotReadyException {
        List<String> errors = new ArrayList<>();
        for (Peer node : spec.controlPlane()) {
            if (!node.host().equals(spec.self().host()) && reports.snapshot().isReachable(node)) {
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
