package org.bowline.itests;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The second part of the demo: two of the linked hosts become a cluster that serves a page on each node, the third
 * joins, one dies and is removed, and the cluster is deleted.
 *
 * @param hosts three of the linked hosts, the leader first
 * @param provider folder of the provider that serves the page
 * @param folder for its archive
 * @param say prints the progress
 */
record ClusterDemo(List<Agent> hosts, Path provider, Path folder, Consumer<String> say) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    void play() throws IOException {
        Agent leader = hosts.get(0);
        Agent worker = hosts.get(1);
        Agent late = hosts.get(2);
        Path archive = ProviderFile.write(folder.resolve("web.provider"), provider);
        String digest =
                leader.rest().upload(archive, "web.provider").path("digest").asText();
        awaitReady(leader);
        ClusterCalls.create(leader, digest, List.of(leader), List.of(worker));
        say.accept("A cluster of two runs: " + pages(leader));
        add(leader, late);
        say.accept(late.name() + " has joined: " + page(leader, late.name()));
        String page = page(leader, worker.name());
        worker.kill();
        read(page, worker.name());
        say.accept("The agent of " + worker.name() + " was killed; its page answers all the same");
        Site.await(
                worker.name() + " unreachable",
                LIMIT,
                () -> Site.row(leader, worker.name())
                        .path("health")
                        .path("state")
                        .asText()
                        .equals("unreachable"));
        leader.rest().delete("/cluster/nodes/" + ClusterCalls.id(leader, worker));
        ClusterCalls.awaitRunning(leader, 2);
        worker.start().awaitReady();
        say.accept(worker.name() + " was let go, has returned, and ends what it ran");
        leader.rest().delete("/cluster");
        ClusterCalls.awaitGone(leader);
        awaitReady(leader);
        say.accept("The cluster is deleted; all hosts are Ready, and still linked");
    }

    private void awaitReady(Agent leader) throws IOException {
        for (Agent host : hosts) {
            ClusterCalls.awaitReady(leader, host);
        }
    }

    private static void add(Agent leader, Agent late) throws IOException {
        leader.rest().post("/cluster/nodes", Map.of("nodes", List.of(ClusterCalls.node(leader, late, "worker"))));
        ClusterCalls.awaitRunning(leader, 3);
    }

    private String pages(Agent leader) throws IOException {
        StringBuilder pages = new StringBuilder();
        for (JsonNode node : ClusterCalls.now(leader).path("nodes")) {
            pages.append(pages.isEmpty() ? "" : ", ")
                    .append(page(leader, node.path("name").asText()));
        }
        return pages.toString();
    }

    /** Where that node's page is, once it was read. */
    private static String page(Agent leader, String name) throws IOException {
        for (JsonNode node : ClusterCalls.now(leader).path("nodes")) {
            if (node.path("name").asText().equals(name)) {
                String page = node.path("facts").path("page").asText();
                read(page, name);
                return page;
            }
        }
        throw new IOException(name + " is no node");
    }

    private static void read(String page, String name) throws IOException {
        try (InputStream in = URI.create(page).toURL().openStream()) {
            if (!new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(name)) {
                throw new IOException(page + " is not the page of " + name);
            }
        }
    }
}
