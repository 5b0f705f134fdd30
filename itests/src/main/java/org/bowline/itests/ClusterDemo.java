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
 * The second part of the demo. Two linked hosts form a cluster that serves a page on each node, a third host joins, one
 * node is killed and removed, and the cluster is deleted. If this machine can run containers, the page is served by a
 * container, which the demo also upgrades. Otherwise, it is served by a plain process.
 *
 * @param hosts three linked hosts, with the leader first
 * @param hostIds their IDs
 * @param providers the directory of the example providers
 * @param folder the directory for the provider archives
 * @param progress prints progress messages
 */
record ClusterDemo(List<Agent> hosts, List<String> hostIds, Path providers, Path folder, Consumer<String> progress) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    void play() throws IOException {
        Agent leader = hosts.get(0);
        Agent worker = hosts.get(1);
        Agent late = hosts.get(2);
        boolean containers = canRunContainers();
        progress.accept(
                containers
                        ? "The cluster runs containers"
                        : "The cluster runs processes; containers need root, podman and busybox");
        String digest = containers
                ? uploadContainers(leader, "1")
                : upload(leader, ProviderFile.write(folder.resolve("web.provider"), providers.resolve("web")));
        awaitReady(leader);
        ClusterCalls.create(leader, digest, List.of(leader), List.of(worker));
        progress.accept("A two-node cluster is running: " + pages(leader));
        add(leader, late);
        progress.accept(late.name() + " joined the cluster: " + page(leader, late.name()));
        if (containers) {
            upgrade(leader, worker);
        }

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
                        .asText()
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

    private static boolean canRunContainers() throws IOException {
        String script = "if [ $(id -u) = 0 ] && command -v podman && command -v busybox; then echo yes; fi";
        return ExternalProgram.run("sh", "-c", script).contains("yes");
    }

    /** Uploads the image and the manifest, and returns the manifest's digest. */
    private String uploadContainers(Agent leader, String version) throws IOException {
        ExternalProgram.run("sh", providers + "/containers/pack.sh", version, folder.toString());
        upload(leader, folder.resolve("hello-" + version + ".tar"));
        return upload(leader, folder.resolve("hello-" + version + ".yaml"));
    }

    private static String upload(Agent leader, Path file) throws IOException {
        return leader.rest()
                .upload(file, file.getFileName().toString())
                .path("digest")
                .asText();
    }

    private void upgrade(Agent leader, Agent worker) throws IOException {
        ClusterCalls.submit(leader, "/cluster/upgrade", Map.of("content", uploadContainers(leader, "2")));
        ClusterCalls.awaitRunning(leader, 3);
        read(page(leader, worker.name()), "version 2");
        progress.accept("Upgraded all nodes to version 2, one at a time");
    }

    /**
     * Removes leftover pods. Pods keep running when their agent is killed, which happens if the demo is interrupted.
     */
    void removePods() throws IOException {
        if (canRunContainers()) {
            for (String id : hostIds) {
                String script = "podman pod ps -q --filter label=org.bowline.host=$0 | xargs -r podman pod rm -f";
                ExternalProgram.run("sh", "-c", script, id);
            }
        }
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
                    .append(page(leader, node.path("name").asText()));
        }
        return pages.toString();
    }

    /** Verifies that the node serves its page, and returns the URL. */
    private static String page(Agent leader, String name) throws IOException {
        for (JsonNode node : ClusterCalls.current(leader).path("nodes")) {
            if (node.path("name").asText().equals(name)) {
                String page = node.path("facts").elements().next().asText().replaceFirst(".*(http://)", "$1");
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
