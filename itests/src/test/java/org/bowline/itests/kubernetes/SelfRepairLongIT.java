package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.awaitility.Awaitility;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Breaks what Bowline checks or repairs, on three control-plane nodes and a worker. */
class SelfRepairLongIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final Duration OVERLOAD = Duration.ofSeconds(25);

    private Agent worker;

    @BeforeAll
    void createCluster() throws IOException {
        site = TestAgents.kubernetesSite(NODES);
        worker = edge(4);
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        site.upload(Inputs.busybox());
        site.installHello(NODES);
    }

    @AfterEach
    void theClusterRecovers() {
        awaitHealthy(NODES);
    }

    /** Waits until the status, the worker's Cluster tile, the Overview and the metrics all report the root cause. */
    private void awaitProblem(String... texts) {
        eventually(() -> {
            assertThat(rest().get("/cluster/status").at("/problems/0/detail").asString())
                    .contains(texts);
            assertThat(worker.rest().get("/cluster").at("/cluster/degraded").asString())
                    .contains(texts);
            assertThat(edge(2).rest().get("/site-problems").toString()).contains(texts);
            try (InputStream metrics = rest().open("/metrics")) {
                assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("bowline_kubernetes_health{state=\"healthy\"} 0");
            }
        });
    }

    private static List<String> repairs(Agent agent) throws IOException {
        return agent.rest().get("/audit?most=200").findParents("action").stream()
                .filter(line -> line.path("action").asString().equals("kubernetes.repair"))
                .map(line -> line.path("detail").asString())
                .toList();
    }

    private void configure(String parameter, String value) throws IOException {
        submit("PATCH", "/cluster", Map.of("parameters", Map.of(parameter, value)));
    }

    @Test
    @Order(1)
    void theAcceptanceCheckPassesAndLeavesNothingBehind() throws IOException {
        awaitHealthy(NODES);

        JsonNode result = rest().post("/cluster/check", Map.of());

        assertThat(result.path("problems")).isEmpty();
        assertThat(result.findValuesAsString("volume")).hasSize(NODES).containsOnly("passed");
        eventually(() -> assertThat(get("pv,pvc -A").path("items")).isEmpty());
        assertThat(shell(edge(2), "cluster:check")).contains("has passed all checks");
        for (Agent agent : site.agents()) {
            assertThat(repairs(agent)).isEmpty();
        }
    }

    @Test
    @Order(2)
    void aFirewallIsReportedWithItsRule() throws IOException {
        site.on(worker, "iptables -I FORWARD -j REJECT");

        awaitProblem("edge-4", "-A FORWARD -j REJECT");
        assertThat(rest().get("/applications/hello").path("health").asString()).isEqualTo("degraded");
        assertThat(rest().post("/cluster/check", Map.of()).path("passed").asBoolean(true))
                .isFalse();

        site.on(worker, "iptables -F FORWARD && iptables -I FORWARD -i eth0 -j DROP");
        awaitProblem("cannot reach pods on");
        site.on(worker, "iptables -F FORWARD");
    }

    @Test
    @Order(3)
    void aVirtualIpThatUsersCannotReachIsReported() throws IOException {
        Agent holder = virtualIpHolder();
        site.on(holder, "iptables -t raw -I PREROUTING -i eth0 -p tcp --dport 80 -j DROP");
        awaitProblem("default/hello", site.virtualIp() + ":80");
        site.on(holder, "iptables -t raw -F");

        Lab.Host intruder = site.lab().add("intruder");
        intruder.run("ip address add " + site.virtualIp() + "/24 dev eth0");
        String mac = intruder.run("cat /sys/class/net/eth0/address").strip();
        eventually(
                () -> assertThat(rest().get("/cluster/status").path("problems").toString())
                        .contains(mac));
        intruder.powerOff();
    }

    @Test
    @Order(4)
    void kubeProxyIsRestartedIfItsRulesNoLongerWork() throws IOException {
        site.on(
                edge(2),
                "nft list chains ip | grep -o 'endpoint-[^ ]*/hello/[^ ]*' | xargs -n1 nft flush chain ip kube-proxy");

        awaitProblem("edge-2 does not forward", "default/hello");
        eventually(() -> assertThat(repairs(edge(2))).anyMatch(repair -> repair.startsWith("Restarted kube-proxy")));
    }

    @Test
    @Order(5)
    void runningPodsFollowTheHostsNameServerAndSmallClockStepsRestartNothing() throws Exception {
        Path corefile = save("Corefile", ". {\n hosts {\n  192.0.2.7 plc.plant.example\n }\n}\n");
        Lab.Host server = site.lab().add("dns");
        server.run("setsid -f %s -conf %s >/dev/null 2>&1".formatted(Inputs.program("coredns"), corefile));
        List<String> before = processes();

        for (int step = 0; step < 13; step++) {
            String recorded = site.on(
                    worker, "cd %s; echo -n $(($(cat boot-time) + 5)) | tee next; mv next boot-time".formatted(CONFIG));
            eventually(() ->
                    assertThat(site.on(worker, "cat " + CONFIG + "boot-time")).isNotEqualTo(recorded));
        }
        assertThat(processes()).isEqualTo(before);

        for (Agent agent : site.agents()) {
            site.on(
                    agent,
                    "printf 'nameserver %s\\nsearch plant.example' >/etc/resolv.conf".formatted(server.address()));
        }
        eventually(() -> assertThat(kubectl("exec deployment/hello -- nslookup -type=a plc.plant.example"))
                .contains("192.0.2.7"));
        assertThat(kubectl("run search -i --rm --quiet --restart=Never --image=" + Inputs.BUSYBOX_IMAGE
                        + " -- cat /etc/resolv.conf"))
                .contains("cluster.local plant.example");
    }

    @Test
    @Order(6)
    void aDamagedMemberIsRebuiltAndItsPodsDoNotWaitForThat() throws IOException {
        Path node = edge(3).base().resolve("data/kubernetes/node");
        site.powerOff(edge(3));
        ExternalProgram.run("sh", "-c", HostFaults.corruptEtcdCommand(edge(3)));
        for (String copy : List.of("", ".2", ".3")) { // these hold the rebuild back
            Files.createDirectory(node.resolve("etcd.before-rebuild" + copy));
        }
        site.powerOn(edge(3));

        awaitProblem("edge-3", "data of etcd is damaged", "Check the disk");
        eventually(() -> assertThat(rest().get("/cluster/status").findValuesAsString("condition"))
                .containsOnly("Ready"));
        eventually(() -> assertThat(site.on(edge(3), "ps -e -o comm=")).contains("coredns"));
        assertThat(edge(3).rest()
                        .send("POST", "/cluster/recover?dryRun=true", Rest.json(Map.of()))
                        .body()
                        .path("missing"))
                .isNotEmpty();

        Files.delete(node.resolve("etcd.before-rebuild"));

        awaitHealthy(NODES);
        assertThat(node.resolve("etcd.before-rebuild/member/snap/db")).isNotEmptyFile();
        assertThat(repairs(edge(3))).anyMatch(repair -> repair.contains("rebuild"));
    }

    @Test
    @Order(7)
    void aFlagThatBreaksTheFirstNodeIsReverted() throws Exception {
        withoutFailedRequests(() -> {
            configure("kubelet-flags", "--nonsense=1");
            awaitProblem("reverted on edge-1", "unknown flag: --nonsense");

            configure("kubelet-flags", "--image-gc-high-threshold=200");
            awaitProblem("reverted on edge-1", "kubelet exited");

            configure("kubelet-flags", "");
            awaitHealthy(NODES);
        });

        // This kubelet is healthy, but the first node that has an application's pod rejects it.
        configure("kubelet-flags", "--max-pods=1");
        awaitProblem("were reverted on");
        assertThat(rest().get("/cluster/status").at("/problems/0/detail").asString())
                .contains(" pod ");
        configure("kubelet-flags", "");
        awaitHealthy(NODES);
    }

    @Test
    @Order(8)
    void aFullEtcdAcceptsChangesAgain() throws Exception {
        configure("etcd-flags", "--quota-backend-bytes=" + (32 << 20));
        awaitHealthy(NODES);
        kubectl("create configmap large --from-file=" + save("large", "x".repeat(900_000)));

        assertThatIOException()
                .isThrownBy(() -> {
                    for (int revision = 0; revision < 100; revision++) {
                        kubectl("label --overwrite configmap large revision=" + revision);
                    }
                })
                .withMessageContaining("database space exceeded");

        eventually(() -> kubectl("label --overwrite configmap large revision=last"));
        for (Agent agent : controlPlane()) {
            assertThat(repairs(agent)).anyMatch(repair -> repair.startsWith("Defragmented"));
        }
    }

    @Test
    @Order(9)
    void anApiThatDoesNotRespondIsDownEverywhere() throws IOException {
        for (Agent agent : controlPlane()) {
            site.on(agent, "pkill -STOP -x kube-apiserver");
        }

        eventually(() -> assertThat(worker.rest()
                        .get("/cluster")
                        .at("/cluster/health/state")
                        .asString())
                .isEqualTo("down"));
        awaitProblem("kube-apiserver");
        for (Agent agent : controlPlane()) {
            site.on(agent, "pkill -CONT -x kube-apiserver");
        }
    }

    @Test
    @Order(10)
    void aSupportBundleHasTheLogsOfAllComponents() throws IOException {
        Path archive = site.lab().directory().resolve("support.zip");

        shell(edge(1), "diag:support -y -o " + archive);

        try (ZipFile zip = new ZipFile(archive.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName).filter(name -> name.matches(".*kubernetes/edge-./.*\\.log")))
                    .hasSize(DAEMONS);
        }
    }

    @Test
    @Order(11)
    void aDeletedEtcdLogAHungCoreDnsAndAnEditedDnsServiceAreRepaired() throws IOException {
        Path node = edge(2).base().resolve("data/kubernetes/node");
        String dns = site.on(worker, "pgrep -x coredns");
        site.on(edge(2), "pkill -STOP -x etcd && rm %s/etcd/member/wal/*.wal && pkill -KILL -x etcd".formatted(node));
        site.on(worker, "pkill -STOP -x coredns");
        kubectl("set selector --namespace=kube-system service kube-dns k8s-app=other");

        eventually(() -> assertThat(repairs(edge(2))).anyMatch(repair -> repair.contains("log of etcd is missing")));
        eventually(() -> assertThat(site.on(worker, "pgrep -x coredns")).isNotEqualTo(dns));
        assertThat(node.resolve("etcd.before-rebuild/member/snap/db")).isNotEmptyFile();
        assertThat(get("service kube-dns -n kube-system")
                        .at("/spec/selector/k8s-app")
                        .asString())
                .isEqualTo("kube-dns");
    }

    /** The busy loops delay the kernel's work too, and a stopped agent sends no heartbeat at all. */
    @Test
    @Order(12)
    void anOverloadedHostIsNotLost() throws Exception {
        Agent holder = virtualIpHolder();
        List<String> serving = nodesServingHello();
        List<String> before = processes();

        withoutFailedRequests(() -> {
            for (Agent host : List.of(holder, worker)) {
                site.on(host, "kill -STOP $(cat %s/run/agent.pid) $(pgrep -x kubelet)".formatted(host.base()));
                site.on(host, "for i in 1 2 3 4; do setsid -f sha256sum /dev/zero >/dev/null 2>&1; done");
            }
            Awaitility.await()
                    .during(OVERLOAD)
                    .atMost(OVERLOAD.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(site.virtualIpHolders()).containsExactly(holder));
            for (Agent host : List.of(holder, worker)) {
                site.on(
                        host,
                        "pkill -x sha256sum; kill -CONT $(cat %s/run/agent.pid) $(pgrep -x kubelet)"
                                .formatted(host.base()));
            }
            awaitHealthy(NODES);
        });

        assertThat(processes()).isEqualTo(before);
        assertThat(nodesServingHello()).isEqualTo(serving);
    }

    @Test
    @Order(13)
    void theOnlyNodeForWorkloadsKeepsItsPodsWithoutAnAgentAndAKubelet() throws Exception {
        configure("control-plane-workloads", "false");
        awaitHealthy(NODES);
        site.killAgent(worker);
        site.on(worker, "pkill -KILL -x kubelet");

        eventually(() -> assertThat(Instant.parse(get("lease edge-4 -n kube-node-lease")
                        .at("/spec/renewTime")
                        .asString()))
                .as("longer than Kubernetes usually waits")
                .isBefore(Instant.now().minusSeconds(90)));

        assertThat(get("pods --field-selector spec.nodeName=edge-4").path("items"))
                .isNotEmpty()
                .allMatch(
                        pod -> ApiObserver.isReady(pod) && !pod.path("metadata").has("deletionTimestamp"));
        site.startAgent(worker);
    }
}
