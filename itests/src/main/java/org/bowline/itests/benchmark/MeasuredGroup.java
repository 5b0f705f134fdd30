package org.bowline.itests.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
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

/** A leader and its followers, each behind a link of its own. One thread at a time uses it. */
final class MeasuredGroup implements AutoCloseable {
    private static final long LEFT_IN_STORE = 16 << 10; // bytes that a store may keep of retired content

    private final Options options;
    private final Site site;
    private final List<Node> nodes = new ArrayList<>();
    private long emptyStore; // bytes

    MeasuredGroup(Options options, Path folder) {
        this.options = options;
        site = new Site(Path.of(options.text("home")).toAbsolutePath(), folder);
    }

    /** Starts an agent behind each link, and waits until all follow the first. */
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
            byId.put(Site.row(leader.agent(), node.agent().name()).path("id").asText(), node);
        }
        nodes.clear();
        nodes.addAll(byId.values());
        Collections.rotate(nodes, -nodes.indexOf(leader));
    }

    /** All hosts, in the ring of their ids that starts at the leader. */
    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    Node leader() {
        return nodes.get(0);
    }

    List<Node> followers() {
        return nodes().subList(1, nodes.size());
    }

    /** Gives all links the rate, delay and loss of that case. */
    void shape(Options wanted) throws IOException {
        for (Node node : nodes) {
            shape(node, wanted, wanted.number("rate"));
        }
    }

    /** Gives one link so many Mbit/s, and the delay and loss of that case. */
    static void shape(Node node, Options wanted, double mbits) throws IOException {
        node.link().shape(mbits);
        if (wanted.isImpaired()) {
            node.link().impair(wanted.number("rtt") / 2, wanted.number("loss"));
        }
    }

    void unshape() throws IOException {
        for (Node node : nodes) {
            node.link().shape(0);
        }
    }

    /** Waits until the leader shows that host Unreachable. */
    void awaitUnreachable(Node node) throws IOException {
        String name = node.agent().name();
        Site.await(
                name + " is Unreachable",
                Site.SOON,
                () -> health(Site.row(leader().agent(), name)).equals("unreachable"));
    }

    /** Waits until every host holds the content, and checks the bytes on each. */
    void check(Payload payload) throws IOException {
        for (Node node : nodes) {
            Site.await(node.agent().name() + " holds the content", Site.SOON, () -> node.holds(payload));
        }
        awaitCalm();
        for (Node node : nodes) {
            node.check(payload);
        }
    }

    /** Retires all content, and waits until its chunks are gone: the next run must neither find nor sweep them. */
    void clear() throws IOException {
        for (JsonNode item : leader().agent().rest().get("/content").path("items")) {
            leader().agent().rest().delete("/content/" + item.path("digest").asText());
        }
        for (Node node : nodes) {
            Site.await(
                    node.agent().name() + " has an empty store",
                    Site.SOON,
                    () -> node.stored() <= emptyStore + LEFT_IN_STORE);
        }
        awaitCalm();
    }

    private void awaitCalm() throws IOException {
        for (Node node : nodes) {
            Site.awaitHosts(
                    node.agent(),
                    nodes.size(),
                    row -> Site.synced(row) && !health(row).equals("unreachable"),
                    "all hosts are reachable and Synced",
                    Site.SOON);
        }
    }

    private static String health(JsonNode row) {
        return row.at("/health/state").asText();
    }

    @Override
    public void close() {
        site.close();
    }
}
