package org.bowline.itests.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.ProviderFile;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Packaged agents run Debian's etcd, from cluster creation to deletion. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdClusterLongIT {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma", "delta", "epsilon", "zeta", "eta");

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static List<Agent> control;
    private static List<Agent> workers;
    private static List<Agent> free;

    @BeforeAll
    static void sevenHostsOfWhichFiveAreACluster() throws Exception {
        site = TestAgents.site("etcd");
        String network = // one address per host, because etcd uses the same ports everywhere
                "127.%d.%d."
                        .formatted(
                                ThreadLocalRandom.current().nextInt(1, 255),
                                ThreadLocalRandom.current().nextInt(256));
        for (String name : NAMES) {
            int number = site.agents().size() + 1;
            site.start(AgentFiles.on(name, network + number, "")).awaitReady();
        }
        List<Agent> all = site.agents();
        Agent first = all.get(0);
        for (Agent follower : all.subList(1, all.size())) {
            Site.link(follower, Site.token(first), Site.TIMEOUT);
        }
        control = new ArrayList<>(all.subList(0, 3));
        workers = all.subList(3, 5);
        free = all.subList(5, 7);
        Path provider = ProviderFile.write(files.resolve("etcd"), Path.of("../examples/providers/etcd"));
        String digest = first.rest().upload(provider, "etcd").path("digest").asString();
        Site.awaitHosts(first, all.size(), Site::synced, "Synced hosts", Site.TIMEOUT);

        ClusterCalls.create(first, digest, control, workers);
    }

    private static Etcd etcd(Agent agent) {
        return new Etcd(agent.files().ip());
    }

    /** Asserts that every node responds, has the written data, and sees the given number of members. */
    private static void assertHealthy(int members, String colour) throws IOException {
        List<Agent> nodes = new ArrayList<>(control);
        nodes.addAll(workers);
        for (Agent node : nodes) {
            etcd(node).awaitHealthy();
            assertThat(etcd(node).read("colour")).as(node.name()).isEqualTo(colour);
        }
        for (Agent member : control) {
            etcd(member).awaitMembers(members);
        }
    }

    @Test
    @Order(1)
    void writesOnOneNodeAreVisibleOnAllOthers() throws Exception {
        etcd(control.get(1)).write("colour", "blue");
        assertHealthy(3, "blue");

        etcd(workers.get(0)).write("colour", "red");
        assertHealthy(3, "red");
    }

    @Test
    @Order(2)
    void theClusterGrowsToFiveNodesAndShrinksToThree() throws Exception {
        Agent leader = control.get(1);
        List<Map<String, String>> more = new ArrayList<>();
        for (Agent agent : free) {
            more.add(ClusterCalls.node(leader, agent, "control-plane"));
        }
        leader.rest().post("/cluster/nodes", Map.of("nodes", more));
        ClusterCalls.awaitRunning(leader, 7);
        control.addAll(free);
        assertHealthy(5, "red");

        control.removeAll(free);
        for (Agent agent : free) {
            leader.rest().delete("/cluster/nodes/" + ClusterCalls.id(leader, agent));
        }

        ClusterCalls.awaitRunning(leader, 5);
        for (Agent agent : free) {
            ClusterCalls.awaitReady(leader, agent);
            assertNothingRuns(agent);
        }
        assertHealthy(3, "red");
    }

    @Test
    @Order(3)
    void aMemberThatIsLostForGoodIsReplaced() throws Exception {
        Agent lost = control.remove(0);
        Agent leader = control.get(0);
        long process = ClusterCalls.process(lost);
        lost.kill();
        assertThat(ProcessHandle.of(process).orElseThrow().destroyForcibly()).isTrue();
        Site.await(
                lost.name() + " is unreachable",
                Site.TIMEOUT,
                () -> Site.row(leader, lost.name())
                        .at("/health/state")
                        .asString()
                        .equals("unreachable"));
        etcd(workers.get(1)).write("colour", "green");

        leader.rest()
                .post(
                        "/cluster/nodes/" + ClusterCalls.id(leader, lost) + "/replace",
                        Map.of("by", ClusterCalls.id(leader, free.get(0))));

        control.add(free.get(0));
        Site.await(free.get(0).name() + " has replaced the lost member", Site.TIMEOUT, () -> {
            List<String> names = ClusterCalls.current(leader).findValuesAsString("name");
            return names.contains(free.get(0).name()) && !names.contains(lost.name());
        });
        ClusterCalls.awaitRunning(leader, 5);
        assertHealthy(3, "green");
    }

    @Test
    @Order(4)
    void nothingIsLeftOfADeletedCluster() throws Exception {
        control.get(1).rest().delete("/cluster");

        for (Agent agent : site.agents()) {
            if (agent.alive()) {
                ClusterCalls.awaitDeleted(agent);
                ClusterCalls.awaitReady(agent, agent);
                assertNothingRuns(agent);
            }
            etcd(agent).awaitFree();
        }
    }

    private static void assertNothingRuns(Agent agent) throws IOException {
        assertThat(ClusterCalls.process(agent)).as("process of " + agent.name()).isZero();
        assertThat(agent.base().resolve("data/process/nodes")).doesNotExist();
        etcd(agent).awaitFree();
    }
}
