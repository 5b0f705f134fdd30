package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.netns.VirtualNetwork;
import tools.jackson.databind.JsonNode;

/** A leader and its followers, each behind its own network link. Not thread-safe. */
final class MeasuredGroup implements AutoCloseable {
    private static final long LEFT_IN_STORE = 16 << 10; // bytes that may remain in a store after content is retired

    private final Options options;
    private final Site site;
    private final List<Node> nodes = new ArrayList<>();
    private long emptyStore; // bytes

    MeasuredGroup(Options options, Path folder) {
        this.options = options;
        site = new Site(Path.of(options.text("home")).toAbsolutePath(), folder);
    }

    /** Starts one agent behind each link, and waits until the first agent is leading all the others. */
    void start(List<VirtualNetwork.Host> links) throws IOException {
        for (VirtualNetwork.Host link : links) {
            if (!options.text("congestion").isEmpty()) {
                link.congestionControl(options.text("congestion"));
            }
            AgentFiles files = new AgentFiles(
                            "edge-" + nodes.size(), link.ip(), 5080, 5082, "", AgentFiles.secret(), "")
                    .with("transport: " + options.text("transport"));
            nodes.add(new Node(site.add(files).inside(link.command()).start(), link));
        }
        site.awaitReady();
        site.linkAll();
        sortAsRing();
        emptyStore = nodes.stream().mapToLong(Node::stored).max().orElseThrow();
    }

    private void sortAsRing() throws IOException {
        Node leader = leader();
        SortedMap<String, Node> byId = new TreeMap<>();
        for (Node node : nodes) {
            byId.put(Site.row(leader.agent(), node.agent().name()).path("id").asString(), node);
        }
        nodes.clear();
        nodes.addAll(byId.values());
        Collections.rotate(nodes, -nodes.indexOf(leader));
    }

    /** All hosts in ring order by ID, starting at the leader. */
    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    Node leader() {
        return nodes.get(0);
    }

    List<Node> followers() {
        return nodes().subList(1, nodes.size());
    }

    /** Applies the rate, delay and loss of the benchmark case to all links. */
    void shape(Options caseOptions) throws IOException {
        for (Node node : nodes) {
            shape(node, caseOptions, caseOptions.number("rate"));
        }
    }

    /** Shapes one link, using the given rate in Mbit/s and the delay and loss of the benchmark case. */
    static void shape(Node node, Options caseOptions, double mbits) throws IOException {
        node.link().shape(mbits);
        if (caseOptions.isImpaired()) {
            node.link().impair(caseOptions.number("rtt") / 2, caseOptions.number("loss"));
        }
    }

    void unshape() throws IOException {
        for (Node node : nodes) {
            node.link().shape(0);
        }
    }

    /** Waits until the leader shows the given host as Unreachable. */
    void awaitUnreachable(Node node) throws IOException {
        String name = node.agent().name();
        Site.await(
                name + " is Unreachable",
                Site.TIMEOUT,
                () -> health(Site.row(leader().agent(), name)).equals("unreachable"));
    }

    /** Waits until every host has the content, and verifies each host's copy. */
    void check(Payload payload) throws IOException {
        for (Node node : nodes) {
            Site.await(node.agent().name() + " holds the content", Site.TIMEOUT, () -> node.holds(payload));
        }
        awaitSettled();
        for (Node node : nodes) {
            node.check(payload);
        }
    }

    /**
     * Retires all content and waits until its chunks are deleted, so that the next run neither reuses nor sweeps them.
     */
    void clear() throws IOException {
        for (JsonNode item : leader().agent().rest().get("/content").path("items")) {
            leader().agent().rest().delete("/content/" + item.path("digest").asString());
        }
        for (Node node : nodes) {
            Site.await(
                    node.agent().name() + " has an empty store",
                    Site.TIMEOUT,
                    () -> node.stored() <= emptyStore + LEFT_IN_STORE);
        }
        awaitSettled();
    }

    private void awaitSettled() throws IOException {
        for (Node node : nodes) {
            Site.awaitHosts(
                    node.agent(),
                    nodes.size(),
                    row -> Site.synced(row) && !health(row).equals("unreachable"),
                    "all hosts are reachable and Synced",
                    Site.TIMEOUT);
        }
    }

    private static String health(JsonNode row) {
        return row.at("/health/state").asString();
    }

    @Override
    public void close() {
        site.close();
    }
}
