package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.FakeSystemd;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Upgrades and reboots three control-plane nodes and a worker while an application serves requests. */
class MaintenanceLongIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final int UPGRADES = Integer.getInteger("maintenance.upgrades", 10);
    private static final Duration REBOOT_DELAY = Duration.ofSeconds(5); // of the agent's timer

    private final Map<Agent, FakeSystemd> systemds = new HashMap<>();
    private String newBundle;

    @BeforeAll
    void createCluster() throws IOException {
        site = TestAgents.kubernetesSite(NODES, agent -> {
            Path root = agent.base().resolve("root");
            systemds.put(agent, new FakeSystemd(root));
            agent.files().with("system: {apply: true, root: " + root + "}").write(agent.base());
        });
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.PREVIOUS_VERSION))));
        site.upload(Inputs.busybox());
        site.installHello(2);
        newBundle = site.upload(Inputs.bundle(Inputs.VERSION));
    }

    private void upgrade(String bundle) throws IOException {
        submit("POST", "/cluster/upgrade", upgradeTo(bundle));
        awaitVersion(Inputs.VERSION);
        awaitHealthy(NODES);
    }

    @Test
    @Order(1)
    void anUpgradeStopsAtTheFirstNodeWhoseChecksFail() throws Exception {
        JsonNode plan = rest().send("POST", "/cluster/upgrade?dryRun=true", Rest.json(upgradeTo(newBundle)))
                .body();
        assertThat(plan.path("changes").toString()).contains("containerd from 1.", "etcd from 3.4.");
        assertThat(plan.path("warnings").toString()).contains("cannot return to 3.4.", "cannot return to 1.33.");
        site.on(edge(1), "iptables -I INPUT -i cni-bowline -p tcp --dport 6443 -j REJECT");

        submit("POST", "/cluster/upgrade", upgradeTo(newBundle));

        eventually(() -> assertThat(ClusterCalls.current(edge(2)).path("state").asString())
                .isEqualTo("upgrade-stopped"));
        assertThat(ClusterCalls.current(edge(2)).at("/nodes/0/reason").asString())
                .contains("edge-1");
        assertThat(get("nodes").findValuesAsString("kubeletVersion")).containsOnlyOnce("v" + Inputs.VERSION);
        withoutFailedRequests(() -> {
            site.on(edge(1), "iptables -F INPUT");
            awaitVersion(Inputs.VERSION);
            awaitHealthy(NODES);
        });
    }

    /** A bundle with another digest restarts every component, like a patch release. */
    @Test
    @Order(2)
    void upgradesLoseNoRequest() throws Exception {
        Path padded =
                Files.copy(Inputs.bundle(Inputs.VERSION), site.lab().directory().resolve("rebuilt.tar"));
        Files.write(padded, new byte[512], StandardOpenOption.APPEND);
        List<String> bundles = List.of(site.upload(padded), newBundle);

        withoutFailedRequests(() -> {
            for (int i = 0; i < UPGRADES; i++) {
                upgrade(bundles.get(i % 2));
            }
        });
    }

    @Test
    @Order(3)
    void rebootingAllHostsInTurnLosesNoRequest() throws Exception {
        site.kubectl(
                "run",
                "bare",
                "--image=" + Inputs.BUSYBOX_IMAGE,
                "--",
                "sh",
                "-c",
                "trap exit TERM; sleep 9999 & wait");
        kubectl("wait --for=condition=Ready pod/bare");
        eventually(() -> assertThat(shell(edge(1), "host:reboot --all --dry-run"))
                .contains("Pod default/bare")
                .doesNotContain("hello"));
        List<String> rebooted = new ArrayList<>();

        withoutFailedRequests(() -> {
            String id = rest().post("/site/reboot", Map.of("confirm", "4 hosts"))
                    .path("id")
                    .asString();
            while (rebooted.size() < NODES) {
                rebooted.add(rebootNext(rebooted));
            }
            eventually(() -> assertThat(
                            rest().get("/operations/" + id).path("status").asString())
                    .isEqualTo("completed"));
        });

        assertThat(rebooted).containsExactly("edge-4", "edge-2", "edge-3", "edge-1");
        assertThat(get("nodes").toString()).doesNotContain("unschedulable", "maintenance");
        kubectl("wait --for=condition=Ready pod/bare");
        awaitHealthy(NODES);
    }

    /** This is what a takeover during a reboot leaves behind. */
    @Test
    @Order(4)
    void onlyTheCordonOfAForgottenRebootIsRemoved() throws IOException {
        kubectl("cordon edge-3 edge-4");
        kubectl("annotate node edge-4 bowline.io/maintenance=true");

        eventually(() -> assertThat(get("node edge-4").toString()).doesNotContain("unschedulable", "maintenance"));

        assertThat(get("node edge-3").at("/spec/unschedulable").asBoolean()).isTrue();
        kubectl("uncordon edge-3");
    }

    @Test
    @Order(5)
    void aRemovalLosesNoRequestWhileNoControllerManagerLeads() throws Exception {
        kubectl("scale deployment/hello --replicas=0");
        kubectl("wait --for=delete pod --selector=app=hello --timeout=2m");
        kubectl("scale deployment/hello --replicas=" + NODES);
        eventually(() -> assertThat(nodesServingHello()).hasSize(NODES).contains("edge-4"));
        awaitServing(site.virtualIp());
        String worker = "/cluster/nodes/" + id(edge(4));

        withoutFailedRequests(() -> {
            for (Agent node : controlPlane()) {
                site.on(node, "pkill -KILL -x kube-controller"); // the kernel shortens the name
            }
            rest().delete(worker);
            awaitHealthy(NODES - 1);
        });
    }

    @Test
    @Order(6)
    void anOpenConnectionSurvivesTheHandoverOfTheVirtualIp() throws IOException {
        Agent holder = virtualIpHolder();
        kubectl("drain --ignore-daemonsets --force " + holder.name());
        kubectl("rollout status deployment/hello");
        String oldMac = site.on(holder, "cat /sys/class/net/eth0/address").strip();

        try (Socket socket = new Socket(site.virtualIp(), 80)) {
            socket.setSoTimeout((int) RequestLoad.BUSY_MACHINE.toMillis());
            holder.rest().post("/host/reboot", Map.of("name", holder.name()));
            eventually(() -> assertThat(ExternalProgram.run("ip", "neighbour", "show", site.virtualIp()))
                    .contains("lladdr")
                    .doesNotContain(oldMac));
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("200 OK");
        }
    }

    /** Waits until a host has started its timer, and then does what systemd would. Returns the host's name. */
    private String rebootNext(List<String> done) throws IOException {
        Site.await("another host reboots", Site.TIMEOUT, () -> !due(done).isEmpty());
        assertThat(due(done)).hasSize(1);
        Agent agent = due(done).get(0);
        site.powerOff(agent);
        site.powerOn(agent);
        return agent.name();
    }

    private List<Agent> due(List<String> done) throws IOException {
        List<Agent> due = new ArrayList<>();
        for (Agent agent : site.agents()) {
            FakeSystemd systemd = systemds.get(agent);
            boolean asked = systemd.calls().stream().anyMatch(call -> call.endsWith("reboot"));
            if (asked
                    && !done.contains(agent.name())
                    && systemd.lastCall().plus(REBOOT_DELAY).isBefore(Instant.now())) {
                due.add(agent);
            }
        }
        return due;
    }
}
