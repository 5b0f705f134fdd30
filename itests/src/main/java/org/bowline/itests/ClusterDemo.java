package org.bowline.itests;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The second part of the demo. Two linked hosts form a cluster that serves a page on each node, a third host joins, one
 * node is killed and removed, and the cluster is deleted.
 *
 * @param hosts three linked hosts, with the leader first
 * @param providers the directory of the example providers
 * @param folder the directory for the provider archives
 * @param progress prints progress messages
 */
record ClusterDemo(List<Agent> hosts, Path providers, Path folder, Consumer<String> progress) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    void play() throws IOException {
        Agent leader = hosts.get(0);
        Agent worker = hosts.get(1);
        Agent late = hosts.get(2);
        String digest = upload(leader, ProviderFile.write(folder.resolve("web.provider"), providers.resolve("web")));
        awaitReady(leader);
        ClusterCalls.create(leader, digest, List.of(leader), List.of(worker));
        progress.accept("A two-node cluster is running: " + pages(leader));
        add(leader, late);
        progress.accept(late.name() + " joined the cluster: " + page(leader, late.name()));

        String page = page(leader, worker.name());
        worker.kill();
        read(page, worker.name());
        progress.accept("Killed the agent on " + worker.name() + "; its page is still served");
        Site.await(
                worker.name() + " unreachable",
                LIMIT,
                () -> Site.row(leader, worker.name())
                        .path("health")
                        .path("state")
                        .asString()
                        .equals("unreachable"));
        leader.rest().delete("/cluster/nodes/" + ClusterCalls.id(leader, worker));
        ClusterCalls.awaitRunning(leader, 2);
        worker.start().awaitReady();
        progress.accept(worker.name() + " was removed from the cluster; it is back online and stops its workload");
        leader.rest().delete("/cluster");
        ClusterCalls.awaitDeleted(leader);
        awaitReady(leader);
        progress.accept("Deleted the cluster; all hosts are Ready and still linked");
    }

    private static String upload(Agent leader, Path file) throws IOException {
        return leader.rest()
                .upload(file, file.getFileName().toString())
                .path("digest")
                .asString();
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
        for (JsonNode node : ClusterCalls.current(leader).path("nodes")) {
            pages.append(pages.isEmpty() ? "" : ", ")
                    .append(page(leader, node.path("name").asString()));
        }
        return pages.toString();
    }

    /** Verifies that the node serves its page, and returns the URL. */
    private static String page(Agent leader, String name) throws IOException {
        for (JsonNode node : ClusterCalls.current(leader).path("nodes")) {
            if (node.path("name").asString().equals(name)) {
                String page = node.path("facts").iterator().next().asString().replaceFirst(".*(http://)", "$1");
                read(page, name);
                return page;
            }
        }
        throw new IOException(name + " is not a cluster node");
    }

    private static void read(String page, String name) throws IOException {
        try (InputStream in = URI.create(page).toURL().openStream()) {
            if (!new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(name)) {
                throw new IOException(page + " does not contain " + name);
            }
        }
    }
}
