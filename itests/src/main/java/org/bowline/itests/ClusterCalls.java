package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.bowline.base.json.Json;
import tools.jackson.databind.JsonNode;

/** REST helpers that create and observe a group's cluster. */
public final class ClusterCalls {

    private ClusterCalls() {}

    /**
     * Creates a cluster named {@code edge} and waits until all of its nodes are running.
     *
     * @param by the control-plane node that receives the request
     * @param provider the digest of the provider; empty to assign roles only
     */
    public static void create(Agent by, String provider, List<Agent> leaders, List<Agent> workers) throws IOException {
        submit(by, "/cluster", createRequest(by, provider, leaders, workers));
        awaitRunning(by, leaders.size() + workers.size());
    }

    /**
     * Submits a request as soon as its preconditions are met. At first, a host may still be syncing or briefly
     * unreachable.
     */
    public static void submit(Agent by, String path, Object order) throws IOException {
        awaitPreconditions(by, path, order);
        by.rest().post(path, order);
    }

    /** Waits until a dry run of the request reports no unmet preconditions. */
    public static void awaitPreconditions(Agent by, String path, Object request) throws IOException {
        JsonNode[] last = {Json.MAPPER.nullNode()};
        try {
            Site.await("the preconditions are met for POST " + path, Site.TIMEOUT, () -> {
                Rest.Response plan = by.rest().send("POST", path + "?dryRun=true", Rest.json(request));
                last[0] = plan.body();
                return plan.status() < 300 && plan.body().path("missing").isEmpty();
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; the last dry run returned " + last[0], e);
        }
    }

    /** The JSON request body for {@link #create}. */
    public static Map<String, Object> createRequest(Agent by, String provider, List<Agent> leaders, List<Agent> workers)
            throws IOException {
        List<Map<String, String>> nodes = new ArrayList<>();
        for (Agent leader : leaders) {
            nodes.add(node(by, leader, "control-plane"));
        }
        for (Agent worker : workers) {
            nodes.add(node(by, worker, "worker"));
        }
        return provider.isEmpty()
                ? Map.of("name", "edge", "driver", "roles-only", "nodes", nodes)
                : Map.of("name", "edge", "driver", "process", "content", provider, "nodes", nodes);
    }

    /** The entry for one host in a cluster request. */
    public static Map<String, String> node(Agent seenBy, Agent host, String role) throws IOException {
        return Map.of("host", id(seenBy, host), "role", role);
    }

    /** Returns the ID of a linked host. */
    public static String id(Agent seenBy, Agent host) throws IOException {
        return Site.row(seenBy, host.name()).path("id").asString();
    }

    /** Waits until the cluster is running with the given number of nodes. */
    public static void awaitRunning(Agent seenBy, int nodes) throws IOException {
        Site.await("a running cluster of " + nodes + " nodes, seen by " + seenBy.name(), Site.TIMEOUT, () -> {
            JsonNode cluster = current(seenBy);
            return cluster.path("state").asString().equals("running")
                    && cluster.path("nodes").size() == nodes;
        });
    }

    /** Waits until the host is Ready, so that it can be assigned a role. */
    public static void awaitReady(Agent seenBy, Agent host) throws IOException {
        Site.await(host.name() + " is Ready, seen by " + seenBy.name(), Site.TIMEOUT, () -> {
            JsonNode row = Site.row(seenBy, host.name());
            return row.path("status").asString().equals("ready")
                    && row.path("health").path("state").asString().equals("healthy")
                    && Site.synced(row);
        });
    }

    /** Waits until the cluster has been deleted. */
    public static void awaitDeleted(Agent seenBy) throws IOException {
        Site.await(
                "no cluster, seen by " + seenBy.name(),
                Site.TIMEOUT,
                () -> current(seenBy).isNull());
    }

    /** Returns the cluster, or a JSON null if there is none. */
    public static JsonNode current(Agent seenBy) throws IOException {
        return seenBy.rest().get("/cluster").path("cluster");
    }

    /** The PID of the host's cluster process, or zero if there is none. */
    public static long process(Agent agent) throws IOException {
        Path note = agent.base().resolve("data/process/run/process.json");
        return Files.exists(note)
                ? Json.MAPPER.readTree(note.toFile()).at("/fingerprint/pid").asLong()
                : 0;
    }

    /** The names of the leaders, as seen by the given host. */
    public static List<String> leaders(Agent seenBy) throws IOException {
        JsonNode rows = seenBy.rest().get("/hosts").path("items");
        return List.copyOf(new TreeSet<>(StreamSupport.stream(rows.spliterator(), false)
                .filter(row -> row.path("leader").asBoolean())
                .map(row -> row.path("name").asString())
                .toList()));
    }

    /** Whether the host is currently showing a pairing token. */
    public static boolean hasToken(Agent agent) throws IOException {
        return !agent.rest().get("/leader").path("token").isNull();
    }
}
