package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Checks the hosts before a cluster is created, and then uses and disturbs its nodes. */
class KubernetesNodesLongIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final String NEW_NAME = "gate-7";

    private Agent worker;
    private String bundle;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(NODES);
        worker = edge(4);
        bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.busybox());
    }

    @Test
    @Order(1)
    void badInputIsRefusedAndChangesNothing() throws IOException {
        Map<String, Object> valid = site.planCluster(bundle);

        assertRefused(valid, "virtual-ip", site.lab().address(1), "kubernetes-virtual-ip");
        assertRefused(valid, "virtual-ip", site.lab().addressElsewhere(100), "kubernetes-virtual-ip");
        assertRefused(valid, "pod-range", "10.79.0.0/16", "kubernetes-range");
        assertRefused(valid, "pod-range", "everything", "parameter-invalid");
        assertRefused(valid, "control-plane-workloads", "maybe", "parameter-invalid");
        site.on(worker, "mkdir -p /var/lib/kubelet/pods");
        assertThat(dryRun("POST", "/cluster", valid)).contains("kubernetes-already-present");
        assertThat(rest().send("POST", "/cluster", Rest.json(valid)).refusal()).isEqualTo("kubernetes-already-present");
        site.on(worker, "rmdir /var/lib/kubelet/pods /var/lib/kubelet");

        assertThat(ClusterCalls.current(edge(1)).isNull()).isTrue();
        for (Agent agent : site.agents()) {
            assertClean(agent);
        }
    }

    private void assertRefused(Map<String, Object> valid, String name, String value, String code) throws IOException {
        Map<String, Object> request = new HashMap<>(valid);
        request.put("parameters", Map.of(name, value));
        assertThat(dryRun("POST", "/cluster", request)).as("%s=%s", name, value).contains(code);
    }

    @Test
    @Order(2)
    void theClusterRunsWorkloads() throws IOException {
        site.createCluster(site.planCluster(bundle));
        site.installHello(NODES);
        apply("workloads.yaml", Map.of());

        kubectl("rollout status statefulset/db --timeout=300s");
        kubectl("wait job/fetch --for=condition=Complete --timeout=300s");
        awaitHealthy(NODES);
    }

    @Test
    @Order(3)
    void portForwardingAndAdmissionWebhooksWork() throws Exception {
        Process forward = new ProcessBuilder(site.laptopCommand("kubectl", "port-forward", "service/internal", ":80"))
                .redirectErrorStream(true)
                .start();
        try {
            String line = forward.inputReader().readLine();
            assertThat(line).startsWith("Forwarding from 127.0.0.1:");
            int port = Integer.parseInt(line.split("[: ]")[3]);
            assertThat(ExternalProgram.run("curl", "-sS", "--noproxy", "*", "127.0.0.1:" + port))
                    .startsWith("hello-");
        } finally {
            forward.destroy();
        }
        try (DenyingWebhook webhook = new DenyingWebhook(site.lab())) {
            apply("webhook.yaml", webhook.variables());
            awaitFailure("create configmap forbidden --dry-run=server", DenyingWebhook.MESSAGE);
            kubectl("delete validatingwebhookconfiguration deny");
        }
    }

    @Test
    @Order(4)
    void theShellManagesKubeconfigsAndBackups() throws IOException {
        Agent server = edge(2);
        assertThat(shell(server, "cluster:status")).contains(worker.name(), site.virtualIp());

        Path kubeconfig = save("tablet.conf", shell(server, "kubeconfig:create tablet"));
        eventually(
                () -> assertThat(kubectl(read(kubeconfig, server, "secrets"))).contains("SecretList"));
        assertThat(shell(server, "kubeconfig:list")).contains("tablet");
        shell(server, "kubeconfig:revoke tablet");
        awaitFailure(read(kubeconfig, server, "secrets"), "access-was-revoked");

        String backup = Json.MAPPER
                .readTree(shell(server, "backup:etcd --create -o json"))
                .required("name")
                .asString();
        assertThat(shell(server, "backup:etcd")).contains(backup);
        assertThat(shell(server, "cluster:recover --dry-run --backup " + backup))
                .contains(backup);
    }

    @Test
    @Order(5)
    void renamingAHostDoesNotAffectItsNode() throws IOException {
        List<String> before = processes();

        Object values = Map.of("values", Map.of("name", NEW_NAME));
        assertThat(worker.rest().change("/config/bowline.host", "*", values).status())
                .isEqualTo(200);

        eventually(() -> assertThat(rest().get("/cluster/status").findValuesAsString("hostName"))
                .contains(NEW_NAME));
        awaitHealthy(NODES);
        assertThat(kubectl("get nodes -o name").lines()).hasSize(NODES).contains("node/" + worker.name());
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(6)
    void aFlushedFirewallIsRepaired() throws IOException {
        for (Agent agent : site.agents()) {
            site.on(agent, "nft flush ruleset");
        }

        for (Agent agent : site.agents()) {
            eventually(() -> {
                assertThat(site.on(agent, "nft list tables").lines())
                        .contains("table ip bowline", "table ip kube-proxy");
                assertThat(RequestLoad.get(site.host(agent).address(), 30080)).startsWith("hello-");
            });
        }
        awaitHealthy(NODES);
        awaitServing(site.virtualIp());
    }

    @Test
    @Order(7)
    void killingEveryAgentDoesNotAffectKubernetes() throws Exception {
        List<String> before = processes();

        withoutFailedRequests(() -> {
            for (Agent agent : site.agents()) {
                site.killAgent(agent);
            }
            assertThat(processes()).isEqualTo(before);
            site.startAgent(allAgents());
            awaitHealthy(NODES);
        });

        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(8)
    void theApplicationSurvivesTheLossOfTheVirtualIpHolder() throws IOException {
        Agent holder = virtualIpHolder();
        assertThat(nodesServingHello()).contains(holder.name());

        site.powerOff(holder);

        awaitServing(site.virtualIp());
        assertThat(virtualIpHolder()).isNotSameAs(holder);
        eventually(() -> assertThat(nodesServingHello()).hasSize(NODES).doesNotContain(holder.name()));
        site.powerOn(holder);
        awaitHealthy(NODES);
        eventually(this::virtualIpHolder);
    }
}
