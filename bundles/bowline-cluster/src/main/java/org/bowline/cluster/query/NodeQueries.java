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
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ThreadPools;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.query.NodeProtocol.Request;
import org.bowline.cluster.query.NodeProtocol.Response;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.jspecify.annotations.Nullable;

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
            Map<HostId, Future<Response>> pending = new LinkedHashMap<>();
            for (Placement one : planned) {
                Request request = new Request(driver, NodeProtocol.Check.of(one), null);
                pending.put(
                        one.self().host(),
                        threads.submit(() -> query(view, one.self().host(), request)));
            }
            Map<HostId, Preflight> found = new LinkedHashMap<>();
            for (Map.Entry<HostId, Future<Response>> one : pending.entrySet()) {
                Response response = one.getValue().get();
                found.put(one.getKey(), new Preflight(response.runs(), response.reasons(), response.warnings()));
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
        return queryNode(snapshot, node, new NodeProtocol.Logs(component, lines, after))
                .log();
    }

    /** See {@link org.bowline.api.cluster.Clusters#credentials}. */
    public Map<String, String> credentials(Snapshot snapshot, HostId node) throws RefusedException {
        return queryNode(snapshot, node, null).credentials();
    }

    private Response queryNode(Snapshot snapshot, HostId node, NodeProtocol.@Nullable Logs logs)
            throws RefusedException {
        GroupView view = snapshot.view();
        Cluster cluster = snapshot.cluster()
                .orElseThrow(() -> new RefusedException(Refusal.NO_CLUSTER, "No host is running a cluster workload"));
        if (cluster.node(node).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, view.name(node) + " is not in the cluster");
        }
        if (!view.voter() && !node.equals(view.self())) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "Only control-plane nodes can inspect other nodes");
        }
        Response response = query(view, node, new Request(cluster.provider().driver(), null, logs));
        RefusedException.throwIf(response.reasons().stream().findFirst());
        return response;
    }

    private Response query(GroupView view, HostId host, Request request) {
        if (host.equals(view.self())) {
            return NodeQueryHandler.respond(drivers, request);
        }
        try (Channel channel = peers.open(host, NodeProtocol.NAME)) {
            Frames.send(channel, Json.bytes(request));
            Duration timeout = request.check() == null ? NodeProtocol.TIMEOUT : NodeProtocol.CHECK_TIMEOUT;
            return NodeProtocol.receive(channel, Response.class, NodeProtocol.MAX_RESPONSE, timeout);
        } catch (IOException e) {
            return Response.refused(Refusal.PEER_UNREACHABLE, view.name(host) + " did not respond: " + e.getMessage());
        }
    }
}
