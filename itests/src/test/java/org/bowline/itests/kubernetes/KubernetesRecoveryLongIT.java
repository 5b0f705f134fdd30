package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.FakeSystemd;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Changes and damages one Kubernetes cluster, which must keep its objects and serve its application again. */
class KubernetesRecoveryLongIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final String RECOVER = "/cluster/recover";

    private final List<FakeSystemd> systemds = new ArrayList<>();
    private Releases releases;
    private String virtualIp;

    @BeforeAll
    void start(@TempDir Path files) throws IOException {
        releases = new Releases(TestAgents.home(), files);
        site = TestAgents.kubernetesSite(NODES + 1, agent -> releases.trust(agent.base()), this::simulateSystemd);
        virtualIp = site.virtualIp();
    }

    /** Lets the agent manage a directory instead of the operating system, so it cannot power off this machine. */
    private void simulateSystemd(Agent agent) throws IOException {
        Path root = agent.base().resolve("root");
        systemds.add(new FakeSystemd(root));
        agent.files().with("system: {apply: true, root: " + root + "}").write(agent.base());
    }

    @Test
    @Order(1)
    void theClusterServesAnApplication() throws IOException {
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.busybox());
        site.createCluster(site.planCluster(bundle, controlPlane(), List.of(edge(4)), Map.of("virtual-ip", virtualIp)));
        site.installHello(NODES);
        kubectl("create configmap original");
        awaitWorking();
    }

    /** Waits until the cluster is healthy and serving, and every API server has the original objects. */
    private void awaitWorking() throws IOException {
        awaitHealthy(NODES);
        awaitServing(virtualIp);
        for (Agent server : controlPlane()) {
            eventually(() -> assertThat(configMaps(server)).contains("original"));
        }
    }

    private List<String> configMaps(Agent server) throws IOException {
        return get("configmaps --server=https://" + site.host(server).address() + ":6443")
                .path("items")
                .valueStream()
                .map(item -> item.at("/metadata/name").asString())
                .toList();
    }

    @Test
    @Order(2)
    void updatingTheDriverRestartsNothing() throws Exception {
        Path release = releases.next("bowline-driver-kubernetes", "0.1.1", 2);
        List<String> before = processes();

        withoutFailedRequests(() -> {
            new Rollouts(edge(1), Site.TIMEOUT.multipliedBy(2)).all(release);
            awaitHealthy(NODES);
        });

        for (Agent agent : site.agents()) {
            assertThat(Rollouts.versions(agent, "org.bowline.driver.kubernetes"))
                    .containsExactly("0.1.1");
        }
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void aControlPlaneNodeIsDrainedRemovedAndAddedAgain() throws Exception {
        // Moving the virtual IP would break the connections that are open.
        Agent leaving = virtualIpHolder() == edge(3) ? edge(2) : edge(3);
        assertThat(get("pods -l app=hello").findValuesAsString("nodeName")).contains(leaving.name());

        withoutFailedRequests(() -> {
            submit("DELETE", "/cluster/nodes/" + id(leaving), Map.of());
            awaitHealthy(NODES - 1);
            eventually(() -> assertClean(leaving));
        });
        assertThat(get("pods -l app=hello").findValuesAsString("nodeName")).doesNotContain(leaving.name());

        addNode(leaving, "control-plane");
        awaitWorking();
    }

    @Test
    @Order(4)
    void aWorkerIsReplaced() throws Exception {
        withoutFailedRequests(() -> {
            submit("POST", "/cluster/nodes/" + id(edge(4)) + "/replace", Map.of("by", id(edge(5))));
            eventually(() -> assertThat(schedulableNodes()).doesNotContain("node/edge-4"));
            assertThat(schedulableNodes()).as("when the old node is cordoned").contains("node/edge-5");
            eventually(() -> assertClean(edge(4)));
            awaitHealthy(NODES);
        });

        assertThat(kubectl("get nodes -o name").lines()).contains("node/edge-5").doesNotContain("node/edge-4");
    }

    private List<String> schedulableNodes() throws IOException {
        return kubectl("get nodes -o name --field-selector spec.unschedulable=false")
                .lines()
                .toList();
    }

    @Test
    @Order(5)
    void theVirtualIpIsChanged() throws IOException {
        virtualIp = site.lab().address(101);

        submit("PATCH", "/cluster", Map.of("parameters", Map.of("virtual-ip", virtualIp)));

        eventually(() -> assertThat(site.virtualIpHolders())
                .as("holders of the old address")
                .isEmpty());
        eventually(() ->
                assertThat(rest().get("/cluster/status").path("api").asString()).contains(virtualIp));
        awaitWorking();
        site.fetchKubeconfig();
        eventually(() -> assertThat(get("service hello")
                        .at("/status/loadBalancer/ingress/0/ip")
                        .asString())
                .isEqualTo(virtualIp));
    }

    @Test
    @Order(6)
    void theClusterReturnsAfterAPowerCutOfAllHosts() throws IOException {
        powerOffAll();

        site.powerOn(allAgents());

        awaitWorking();
    }

    private void powerOffAll() throws IOException {
        for (Agent agent : site.agents()) {
            site.powerOff(agent);
        }
    }

    @Test
    @Order(7)
    void theClusterReturnsWithNewAddressesAfterASiteShutdown() throws IOException {
        shell(edge(1), "host:poweroff --all -y");

        for (FakeSystemd systemd : systemds) {
            assertThat(systemd.calls()).singleElement().asString().endsWith("systemctl poweroff");
        }
        assertThat(Daemons.on(site.agents())).isEmpty();
        assertThat(site.virtualIpHolders()).isEmpty();
        for (Agent agent : site.agents()) {
            assertThat(site.on(agent, "ps -e -o comm=")).doesNotContain("containerd", "pause", "coredns");
        }
        powerOffAll();
        for (int i = 1; i <= site.agents().size(); i++) {
            site.changeAddress(edge(i), site.lab().address(50 + i));
        }

        site.powerOn(allAgents());

        awaitWorking();
        for (Agent node : List.of(edge(1), edge(2), edge(3), edge(5))) {
            eventually(() -> assertThat(
                            get("node " + node.name()).at("/status/addresses").findValuesAsString("address"))
                    .contains(site.host(node).address()));
        }
    }

    @Test
    @Order(8)
    void oneControlPlaneNodeRecoversTheClusterAndTheOthersRejoin() throws IOException {
        site.powerOff(edge(2));
        site.powerOff(edge(3));

        recoverQuorum();

        kubectl("create configmap after-recovery");
        awaitServing(virtualIp);

        site.powerOn(edge(2), edge(3));

        awaitWorking();
        for (Agent server : controlPlane()) {
            eventually(() -> assertThat(configMaps(server)).contains("original", "after-recovery"));
        }
    }

    private void recoverQuorum() throws IOException {
        eventually(() -> {
            assertThat(rest().get("/cluster/status").path("health").asString()).isEqualTo("down");
            assertThat(dryRun("POST", RECOVER, Map.of())).isEmpty();
        });
        recover(Map.of("confirm", "edge"));
        eventually(() ->
                assertThat(kubectl("get --raw /readyz --request-timeout=10s")).isEqualTo("ok"));
    }

    private void recover(Map<String, String> request) throws IOException {
        String path =
                "/operations/" + rest().post(RECOVER, request).required("id").asString();
        eventually(() -> {
            JsonNode operation = rest().get(path);
            assertThat(operation.path("status").asString()).as("%s", operation).isEqualTo("completed");
        });
    }

    @Test
    @Order(9)
    void theClusterIsRecoveredAfterAllMembersHaveLostTheirLogs() throws IOException {
        for (Agent server : controlPlane()) {
            site.on(server, "pkill -STOP -x etcd");
        }
        for (Agent server : controlPlane()) {
            Path log = server.base().resolve("data/kubernetes/node/etcd/member/wal");
            site.on(server, "rm -r %s && pkill -KILL -x etcd".formatted(log));
        }
        eventually(() -> assertThat(rest().get("/cluster/status").findValuesAsString("etcd"))
                .contains("damaged"));

        recoverQuorum();

        awaitWorking();
        for (Agent server : controlPlane()) {
            eventually(() -> assertThat(configMaps(server)).contains("original", "after-recovery"));
        }
    }

    @Test
    @Order(10)
    void aBackupIsRestored() throws IOException {
        String backup = rest().post("/backups/etcd", Map.of()).path("name").asString();
        kubectl("delete configmap original");
        kubectl("create configmap after-backup");
        // Its pod never starts, so the cluster becomes healthy only if the agent's cache forgets it.
        kubectl("create deployment after-backup --image=missing");

        recover(Map.of("backup", backup, "confirm", "edge"));

        for (Agent server : controlPlane()) {
            eventually(() -> assertThat(configMaps(server)).contains("original").doesNotContain("after-backup"));
        }
        awaitWorking();

        // The revisions now repeat, so no watch notices that etcd has gone back.
        recover(Map.of("backup", backup, "confirm", "edge"));

        awaitWorking();
    }

    @Test
    @Order(11)
    void aNodeRecoversAgainIfTheSeedIsLostBeforeItAdmitsAnyone() throws IOException {
        site.powerOff(edge(2));
        site.powerOff(edge(3));
        recoverQuorum();
        site.on(edge(1), "pkill -STOP -x etcd");
        site.powerOn(edge(2));
        eventually(() -> {
            followHigherTakeover(List.of(edge(2)));
            assertThat(edge(2).rest().get("/cluster/status").path("nodes"))
                    .filteredOn(node -> node.path("name").asString().equals("edge-2"))
                    .extracting(node -> node.path("etcd").asString())
                    .containsExactly("no-quorum");
            assertThat(site.on(edge(2), "pgrep -x etcd || true")).isEmpty();
        });
        site.powerOff(edge(1));
        // Until then, the seed's last report counts, and a plan would include no takeover.
        eventually(() -> assertThat(rest().get("/leader").path("cannotTakeOver").isNull())
                .isTrue());

        recoverQuorum();

        assertThat(configMaps(edge(2))).contains("original");
        site.powerOn(edge(1), edge(3));
        eventually(() -> {
            followHigherTakeover(controlPlane());
            assertThat(rest().get("/cluster/status").path("health").asString()).isEqualTo("healthy");
        });
        awaitWorking();
    }

    @Test
    @Order(12)
    void twoNodesThatRecoveredSeparatelyEndUpWithOneEtcd() throws IOException {
        powerOffAll(); // a running host would pass the first takeover on to the second node
        for (Agent seed : List.of(edge(1), edge(2))) {
            site.powerOn(seed);
            recoverQuorum();
            kubectl("create configmap on-" + seed.name());
            site.powerOff(seed);
        }

        site.powerOn(edge(1), edge(2));
        awaitOneEtcd(List.of(edge(1), edge(2)));
        site.powerOn(edge(3), edge(4), edge(5));

        awaitOneEtcd(controlPlane());
        awaitWorking();
    }

    @Test
    @Order(13)
    void oldMembersThatReturnTogetherStartNothingUntilTheyFollow() throws IOException {
        List<Agent> returning = List.of(edge(2), edge(3));
        powerOffAll(); // with a worker on its side, the takeover would need no decision
        site.powerOn(edge(1));
        recoverQuorum();

        site.powerOn(edge(2), edge(3));

        for (Agent server : returning) {
            eventually(() -> assertThat(server.rest().get("/cluster/status").path("nodes"))
                    .filteredOn(node -> node.path("name").asString().equals(server.name()))
                    .extracting(node -> node.path("etcd").asString())
                    .containsAnyOf("leader", "follower"));
            // The takeover is announced with a backoff, so it can arrive after etcd has started.
            eventually(() -> assertThat(server.rest()
                            .get("/cluster/status")
                            .path("problems")
                            .toString())
                    .contains("link:follow"));
            assertThat(site.on(server, "ps -e -o comm=")).contains("etcd").doesNotContain("kube-apiserver", "kubelet");
        }

        awaitOneEtcd(controlPlane());
        site.powerOn(edge(4), edge(5));
        awaitWorking();
    }

    private static void followHigherTakeover(List<Agent> servers) throws IOException {
        for (Agent server : servers) {
            if (SiteOperator.allows(server, "/leader/yield")) {
                server.rest().post("/leader/yield", Map.of());
            }
        }
    }

    /** Follows the takeover that ranks higher, which can be either one. */
    private void awaitOneEtcd(List<Agent> servers) {
        eventually(() -> {
            followHigherTakeover(servers);
            List<String> expected = configMaps(edge(1));
            assertThat(expected).filteredOn(name -> name.startsWith("on-")).hasSize(1);
            for (Agent server : servers) {
                assertThat(configMaps(server)).isEqualTo(expected);
            }
        });
    }
}
