package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A cluster's workload keeps running while agents are updated, killed and restarted. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkloadLongIT {
    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Releases releases;
    private static Rollouts rollouts;
    private static Agent control;
    private static Agent worker;
    private static URI page;
    private static long running;
    private static int sequence;

    @BeforeAll
    static void twoHostsServeAPage() throws Exception {
        site = TestAgents.releaseSite("workload", files);
        releases = site.releases();
        String network = "127.%d.%d."
                .formatted(
                        ThreadLocalRandom.current().nextInt(1, 255),
                        ThreadLocalRandom.current().nextInt(256));
        control = site.start(AgentFiles.on("alpha", network + 1, ""));
        worker = site.start(AgentFiles.on("beta", network + 2, ""));
        site.awaitReady();
        site.link(worker);
        rollouts = new Rollouts(control, Duration.ofMinutes(5));
        Path provider = ProviderFile.write(files.resolve("web"), Path.of("../examples/providers/web"));
        String digest = control.rest().upload(provider, "web").path("digest").asString();
        site.awaitSynced(control);

        ClusterCalls.create(control, digest, List.of(control), List.of(worker));
    }

    private static JsonNode node(Agent agent) throws IOException {
        for (JsonNode node : ClusterCalls.current(agent).path("nodes")) {
            if (node.path("name").asString().equals(agent.name())) {
                return node;
            }
        }
        throw new IOException("no node " + agent.name());
    }

    private static void awaitRunning(Agent agent) throws IOException {
        Site.await(
                agent.name() + " runs",
                Site.TIMEOUT,
                () -> node(agent).path("state").asString().equals("running"));
    }

    private static URI page(Agent agent) throws IOException {
        return URI.create(node(agent).path("facts").path("page").asString());
    }

    private static String read(URI page) throws IOException {
        URLConnection connection = page.toURL().openConnection();
        connection.setReadTimeout((int) Site.TIMEOUT.toMillis());
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @Order(1)
    void everyNodeServesAPageAboutItself() throws Exception {
        assertThat(read(page(control))).contains("alpha", "A control plane node of the cluster");
        page = page(worker);
        running = ClusterCalls.process(worker);
        assertThat(running).isPositive();
        assertThat(read(page)).contains("beta", "A worker node of the cluster");
    }

    @Test
    @Order(2)
    void moduleUpdatesDoNotStopTheWorkload() throws Exception {
        for (String module : List.of("bowline-cluster", "bowline-driver-process", TestAgents.transportFeature())) {
            String version = "0.1." + ++sequence;
            rollouts.all(releases.next(module, version, sequence));

            assertThat(site.versionMismatch("org." + module.replace('-', '.'), version))
                    .isEmpty();
            awaitRunning(worker);
            assertThat(ClusterCalls.process(worker)).isEqualTo(running);
            assertThat(read(page)).contains("beta");
        }
    }

    @Test
    @Order(3)
    void aWholeAgentUpdateDoesNotStopTheWorkload() throws Exception {
        long beside = ClusterCalls.process(control);
        Path home = files.resolve("homes/bowline-agent-0.2.0");
        AgentCopy next = AgentCopy.of(TestAgents.home(), home, "0.2.0");

        rollouts.all(releases.agent(next, "0.2.0", ++sequence));

        assertThat(site.versionMismatch("org.bowline.api", "0.2.0")).isEmpty();
        awaitRunning(worker);
        awaitRunning(control);
        assertThat(ClusterCalls.process(worker)).isEqualTo(running);
        assertThat(ClusterCalls.process(control)).isEqualTo(beside);
        assertThat(read(page)).contains("beta");
        assertThat(read(page(control))).contains("alpha");
    }

    @Test
    @Order(4)
    void theWorkloadSurvivesAKilledAgent() throws Exception {
        worker.kill();
        assertThat(read(page)).contains("beta");

        worker.start().awaitReady();

        awaitRunning(worker);
        assertThat(ClusterCalls.process(worker)).isEqualTo(running);
    }

    @Test
    @Order(5)
    void theWorkloadStopsWhenItsAgentIsStopped() throws Exception {
        worker.stop();
        assertThatThrownBy(() -> read(page)).isInstanceOf(ConnectException.class);

        worker.start().awaitReady();
        awaitRunning(worker);
        assertThat(read(page)).contains("beta");
    }

    @Test
    @Order(6)
    void nothingIsLeftOfADeletedCluster() throws Exception {
        control.rest().delete("/cluster");

        ClusterCalls.awaitDeleted(worker);
        for (Agent agent : site.group()) {
            Site.await(
                    agent.name() + " has no workload files left",
                    Site.TIMEOUT,
                    () -> !Files.exists(agent.base().resolve("data/process/nodes")));
            assertThat(ClusterCalls.process(agent)).isZero();
        }
        assertThatThrownBy(() -> read(page)).isInstanceOf(ConnectException.class);
    }
}
