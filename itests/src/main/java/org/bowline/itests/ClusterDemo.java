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
 * joins, one dies and is removed, and the cluster is deleted. The page comes from a container where this machine can
 * run one, and is upgraded; else from a process.
 *
 * @param hosts three of the linked hosts, the leader first
 * @param hostIds their ids
 * @param providers folder of the examples
 * @param folder for their archives
 * @param say prints the progress
 */
record ClusterDemo(List<Agent> hosts, List<String> hostIds, Path providers, Path folder, Consumer<String> say) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    void play() throws IOException {
        Agent leader = hosts.get(0);
        Agent worker = hosts.get(1);
        Agent late = hosts.get(2);
        boolean containers = canRunContainers();
        say.accept(
                containers
                        ? "The cluster runs containers"
                        : "The cluster runs processes; containers need root, podman and busybox");
        String digest = containers
                ? uploadContainers(leader, "1")
                : upload(leader, ProviderFile.write(folder.resolve("web.provider"), providers.resolve("web")));
        awaitReady(leader);
        ClusterCalls.create(leader, digest, List.of(leader), List.of(worker));
        say.accept("A cluster of two runs: " + pages(leader));
        add(leader, late);
        say.accept(late.name() + " has joined: " + page(leader, late.name()));
        if (containers) {
            upgrade(leader, worker);
        }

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

    private static boolean canRunContainers() throws IOException {
        String script = "if [ $(id -u) = 0 ] && command -v podman && command -v busybox; then echo yes; fi";
        return ExternalProgram.run("sh", "-c", script).contains("yes");
    }

    /** Answers the digest of the manifest. */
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
        say.accept("All nodes were upgraded to version 2, one after the other");
    }

    /** Pods outlive agents that are killed, as these are if the demo is interrupted. */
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
                String page = node.path("facts").elements().next().asText().replaceFirst(".*(http://)", "$1");
                read(page, name);
                return page;
            }
        }
        throw new IOException(name + " is no node");
    }

    private static void read(String page, String name) throws IOException {
        try (InputStream in = URI.create(page).toURL().openStream()) {
            if (!new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(name)) {
                throw new IOException(page + " does not say " + name);
            }
        }
    }
}
