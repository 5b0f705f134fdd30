package org.bowline.cluster.query;

import java.io.IOException;
import java.io.InterruptedIOException;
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
import org.bowline.cluster.query.NodeProtocol.Answer;
import org.bowline.cluster.query.NodeProtocol.Question;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Asks the drivers of other hosts, and of this one. Each call waits for them. Safe for use by any thread; a check of
 * several hosts has the threads {@code bowline-cluster-check} while it lasts.
 */
public record NodeQueries(Peers peers, RoleDrivers drivers) {
    private static final int AT_ONCE = 16; // hosts

    /** What each of these hosts finds, in the same order. One that does not answer has that as what is missing. */
    public Map<HostId, Preflight> check(GroupView view, String driver, List<Placement> planned) throws IOException {
        ExecutorService threads = ThreadPools.queued("bowline-cluster-check", AT_ONCE);
        try {
            Map<HostId, Future<Answer>> asked = new LinkedHashMap<>();
            for (Placement one : planned) {
                Question question = new Question(driver, NodeProtocol.Check.of(one), null);
                asked.put(
                        one.self().host(),
                        threads.submit(() -> ask(view, one.self().host(), question)));
            }
            Map<HostId, Preflight> found = new LinkedHashMap<>();
            for (Map.Entry<HostId, Future<Answer>> one : asked.entrySet()) {
                Answer answer = one.getValue().get();
                found.put(one.getKey(), new Preflight(answer.runs(), answer.reasons(), answer.warnings()));
            }
            return found;
        } catch (ExecutionException e) {
            throw new IOException("the hosts could not be asked", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the hosts were asked");
        } finally {
            threads.shutdownNow();
        }
    }

    /** See {@link org.bowline.api.cluster.Clusters#logs}. */
    public LogPage logs(Snapshot snapshot, HostId node, int lines, String after) throws RefusedException {
        return askNode(snapshot, node, new NodeProtocol.Logs(lines, after)).log();
    }

    /** See {@link org.bowline.api.cluster.Clusters#credentials}. */
    public Map<String, String> credentials(Snapshot snapshot, HostId node) throws RefusedException {
        return askNode(snapshot, node, null).credentials();
    }

    private Answer askNode(Snapshot snapshot, HostId node, NodeProtocol.@Nullable Logs logs) throws RefusedException {
        GroupView view = snapshot.view();
        Cluster cluster =
                snapshot.cluster().orElseThrow(() -> new RefusedException(Refusal.NO_CLUSTER, "No host runs anything"));
        if (cluster.node(node).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, view.name(node) + " is not in the cluster");
        }
        if (!view.voter() && !node.equals(view.self())) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "Only control-plane nodes may look into other nodes");
        }
        Answer answer = ask(view, node, new Question(cluster.provider().driver(), null, logs));
        RefusedException.throwIf(answer.reasons().stream().findFirst());
        return answer;
    }

    private Answer ask(GroupView view, HostId host, Question question) {
        if (host.equals(view.self())) {
            return NodeQueryHandler.answer(drivers, question);
        }
        try (Channel channel = peers.open(host, NodeProtocol.NAME)) {
            Frames.send(channel, Json.bytes(question));
            return NodeProtocol.receive(channel, Answer.class, NodeProtocol.MAX_ANSWER);
        } catch (IOException e) {
            return Answer.refused(Refusal.PEER_UNREACHABLE, view.name(host) + " does not answer: " + e.getMessage());
        }
    }
}
