package org.bowline.cluster.query;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.ThreadPools;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.query.NodeProtocol.Query;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/**
 * Queries the drivers on this host and on other hosts. Calls block until the hosts respond. Thread-safe. Preflight
 * checks run in parallel on temporary {@code bowline-cluster-check} threads.
 */
public record NodeQueries(Peers peers, RoleDrivers drivers) {
    private static final int MAX_PARALLEL_CHECKS = 16; // hosts

    /** Returns the preflight result of each host, in order. An unreachable host is reported as an unmet requirement. */
    public Map<HostId, Preflight> check(GroupView view, String driver, List<Placement> planned) throws IOException {
        ExecutorService threads = ThreadPools.queued("bowline-cluster-check", MAX_PARALLEL_CHECKS);
        try {
            Map<HostId, Future<Preflight>> pending = new LinkedHashMap<>();
            for (Placement one : planned) {
                pending.put(one.self().host(), threads.submit(() -> checkHost(view, driver, one)));
            }
            Map<HostId, Preflight> found = new LinkedHashMap<>();
            for (Map.Entry<HostId, Future<Preflight>> one : pending.entrySet()) {
                found.put(one.getKey(), one.getValue().get());
            }
            return found;
        } catch (ExecutionException e) {
            throw new IOException("cannot run the preflight checks", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the preflight checks");
        } finally {
            threads.shutdownNow();
        }
    }

    /** See {@link org.bowline.api.cluster.Clusters#logs}. */
    public LogPage logs(Snapshot snapshot, HostId node, String component, int lines, String after)
            throws RefusedException {
        var logs = new NodeProtocol.Logs(driverToInspect(snapshot, node), component, lines, after);
        return query(snapshot.view(), node, Query.LOGS, logs, LogPage.class);
    }

    /** See {@link org.bowline.api.cluster.Clusters#credentials}. */
    public Map<String, String> credentials(Snapshot snapshot, HostId node) throws RefusedException {
        String driver = driverToInspect(snapshot, node);
        return query(snapshot.view(), node, Query.CREDENTIALS, driver, NodeProtocol.Credentials.class)
                .values();
    }

    /** Returns the name of the node's driver, if this host may inspect the node. */
    private static String driverToInspect(Snapshot snapshot, HostId node) throws RefusedException {
        GroupView view = snapshot.view();
        Cluster cluster = snapshot.cluster()
                .orElseThrow(() -> new RefusedException(Refusal.NO_CLUSTER, "No host is running a cluster workload"));
        if (cluster.node(node).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, view.name(node) + " is not in the cluster");
        }
        if (!view.voter() && !node.equals(view.self())) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "Only control-plane nodes can inspect other nodes");
        }
        return cluster.provider().driver();
    }

    private Preflight checkHost(GroupView view, String driver, Placement planned) {
        try {
            return query(
                    view, planned.self().host(), Query.CHECK, NodeProtocol.Check.of(driver, planned), Preflight.class);
        } catch (RefusedException e) {
            return new Preflight("", List.of(e.reason()), List.of());
        }
    }

    private <T> T query(GroupView view, HostId host, Query query, Object argument, Class<T> type)
            throws RefusedException {
        if (host.equals(view.self())) {
            return type.cast(NodeQueryHandler.respond(drivers, Rpc.Request.of(query, argument)));
        }
        Duration timeout = query == Query.CHECK ? NodeProtocol.CHECK_TIMEOUT : NodeProtocol.TIMEOUT;
        try {
            return new Rpc(peers, NodeProtocol.NAME, timeout, NodeProtocol.MAX_RESPONSE)
                    .call(host, query, argument, type);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new RefusedException(
                    Refusal.PEER_UNREACHABLE, view.name(host) + " did not respond: " + e.getMessage(), e);
        }
    }
}
