package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Follows one Kubernetes cluster from its creation to its deletion, with the steps that guard data, updates and
 * security.
 */
class KubernetesIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final String CLAIM = "default/data-db-0";

    private Agent worker;
    private String workerId;
    private String oldBundle;
    private String newBundle;
    private String volume;
    private Path kubeletConfig;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(NODES);
        worker = edge(4);
        workerId = id(worker);
    }

    @Test
    @Order(1)
    void bundlesAreSyncedUnlessTheyAreTruncated() throws IOException {
        try (InputStream in = Files.newInputStream(Inputs.bundle(Inputs.VERSION))) {
            Rest.Response cut =
                    rest().send("PUT", "/uploads/cut.tar", BodyPublishers.ofByteArray(in.readNBytes(1 << 20)));
            assertThat(cut.refusal()).as("%s", cut.body()).isIn("kubernetes-bundle-invalid", "image-invalid");
        }
        assertThat(rest().get("/content").findValuesAsString("name")).doesNotContain("cut.tar");

        oldBundle = site.upload(Inputs.bundle(Inputs.PREVIOUS_VERSION));
        newBundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.busybox());
    }

    @Test
    @Order(2)
    void theClusterIsCreatedAndHelmInstallsAChart() throws IOException {
        site.createCluster(site.planCluster(oldBundle));
        awaitVersion(Inputs.PREVIOUS_VERSION);
        awaitHealthy(NODES);

        site.installHello(NODES);

        assertThat(get("service hello").at("/status/loadBalancer/ingress/0/ip").asString())
                .isEqualTo(site.virtualIp());
        assertThat(RequestLoad.get(site.virtualIp(), 80)).startsWith("hello-");
    }

    @Test
    @Order(3)
    void workloadsRunAndReachEachOther() throws IOException {
        apply("workloads.yaml", Map.of());
        kubectl("rollout status statefulset/db --timeout=300s");
        kubectl("wait job/fetch --for=condition=Complete --timeout=300s");

        assertThat(kubectl("logs job/fetch")).contains("hello-");
        JsonNode db = get("pod db-0");
        assertThat(db.at("/spec/nodeName").asString()).isEqualTo(worker.name());
        eventually(() -> assertThat(inDatabase("nslookup -type=a db-0.db.default.svc.cluster.local"))
                .contains(db.at("/status/podIP").asString()));
        for (String podIp : get("pods -l app=hello").findValuesAsString("podIP")) {
            assertThat(inDatabase("timeout 20 wget -qO- http://" + podIp + ":8080"))
                    .startsWith("hello-");
        }
        for (Agent agent : site.agents()) {
            eventually(() -> assertThat(RequestLoad.get(site.host(agent).address(), 30080))
                    .startsWith("hello-"));
        }
        inDatabase("echo precious >/data/row && dd if=/dev/zero of=/data/table bs=1024 count=3072 && sync");
        volume = get("pvc data-db-0").at("/spec/volumeName").asString();
        assertDataIsOnTheWorker();
    }

    private String inDatabase(String command) throws IOException {
        return site.kubectl("exec", "db-0", "--", "sh", "-c", command);
    }

    private void assertDataIsOnTheWorker() throws IOException {
        assertThat(site.on(worker, "cat /var/lib/bowline-volumes/" + volume + "/data/row"))
                .isEqualTo("precious\n");
    }

    @Test
    @Order(4)
    void theCisAssessmentIsTrueAndSecretsAreEncryptedInEtcd() throws IOException {
        CisAssessment.verify(site, edge(2));

        kubectl("create secret generic password --from-literal=value=text-of-the-secret");
        kubectl("create configmap control --from-literal=value=text-of-the-config-map");

        for (Agent agent : controlPlane()) {
            String etcd = agent.base() + "/data/kubernetes/node/etcd";
            eventually(() -> assertThat(filesContaining(agent, "text-of-the-config-map", etcd))
                    .isNotEmpty());
            assertThat(filesContaining(agent, "text-of-the-secret", etcd)).isEmpty();
        }
    }

    @Test
    @Order(5)
    void theWorkerHasNoCaKeyOrAdminCredential() throws IOException {
        for (String key : List.of("ca.key", "service-account.key", "node.key")) {
            String text = site.on(edge(1), "sed -n 2p " + CONFIG + key).strip();
            assertThat(filesContaining(edge(1), text, "/run")).contains(CONFIG + key);
            assertThat(filesContaining(worker, text, "/run /var/lib /var/log " + worker.base()))
                    .as(key)
                    .isEmpty();
        }
        List<String> kubeconfigs = filesContaining(worker, "client-key-data: ", CONFIG + " /var/lib");
        assertThat(kubeconfigs).containsExactlyInAnyOrder(CONFIG + "kubelet.conf", CONFIG + "kube-proxy.conf");
        for (String file : kubeconfigs) {
            Path copy = save("copy.conf", site.on(worker, "cat " + file));
            awaitFailure(read(copy, edge(1), "secrets"), "Forbidden");
        }
        assertThat(worker.base().resolve("data/kubernetes/admin.conf")).doesNotExist();
        assertThat(worker.base().resolve("data/kubernetes/node/keys.json")).doesNotExist();
    }

    @Test
    @Order(6)
    void administratorsHaveAccessUntilItIsRevoked() throws IOException {
        Agent holder = virtualIpHolder();
        assertThat(shell(holder, "kubectl get nodes -o name").lines()).hasSize(NODES);
        Rest atVirtualIp =
                new Rest("https://" + site.virtualIp() + ":" + holder.files().ui(), holder.token());
        assertThat(atVirtualIp.get("/cluster/status").path("virtualIpHolder").asString())
                .isEqualTo(holder.name());

        JsonNode issued = rest().post("/cluster/kubeconfigs", Map.of("name", "lost laptop"));
        String listSecrets = read(save("lost.conf", issued.path("kubeconfig").asString()), edge(2), "secrets");
        eventually(() -> assertThat(kubectl(listSecrets)).contains("SecretList"));
        rest().delete("/cluster/kubeconfigs/" + issued.path("id").asString());

        awaitFailure(listSecrets, "access-was-revoked");
        assertThat(kubectl("get secrets")).contains("password");
    }

    @Test
    @Order(7)
    void aRestartedAgentAdoptsItsDaemons() throws Exception {
        Agent holder = virtualIpHolder();
        List<String> before = processes();

        withoutFailedRequests(() -> {
            site.killAgent(holder);
            site.startAgent(holder);
            eventually(() -> assertThat(
                            holder.rest().get("/cluster/status").path("health").asString())
                    .isEqualTo("healthy"));
            awaitHealthy(NODES);
        });

        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(8)
    void anUpgradeLosesNoRequestAndCannotBeReversed() throws Exception {
        withoutFailedRequests(() -> {
            submit("POST", "/cluster/upgrade", upgradeTo(newBundle));
            awaitVersion(Inputs.VERSION);
            awaitHealthy(NODES);
        });

        for (Agent agent : controlPlane()) {
            assertThat(kubectl("--server=https://" + site.host(agent).address() + ":6443 get --raw /version"))
                    .contains("v" + Inputs.VERSION);
            assertThat(agent.rest().get("/backups/etcd").findValuesAsString("name"))
                    .anyMatch(name -> name.endsWith("-before-upgrade"));
        }
        eventually(() -> assertThat(get("nodes").findValuesAsString("containerRuntimeVersion"))
                .hasSize(NODES)
                .allMatch(version -> version.startsWith("containerd://2")));
        assertThat(dryRun("POST", "/cluster/upgrade", upgradeTo(oldBundle))).contains("upgrade-refused");
        assertThat(dryRun("POST", "/cluster/rollback", Map.of())).contains("upgrade-refused");
    }

    /**
     * The chains are left as if kube-proxy had seen the Service lose its endpoints just before it stopped. The second
     * time, the Service still uses the empty chains.
     */
    @Test
    @Order(9)
    void aRestartedProxyRoutesToEndpointsThatHaveReturned() throws IOException {
        String chains = "nft list chains ip | grep -o '[a-z]*-[A-Z0-9]*-default/kubernetes/[^ ]*' | ";
        assertThat(site.on(worker, chains + "cat")).contains("service-", "endpoint-");

        for (String emptied : List.of(chains, chains + "grep endpoint- | ")) {
            site.on(worker, emptied + "xargs -n1 nft flush chain ip kube-proxy && pkill -KILL -x kube-proxy");

            eventually(() -> assertThat(site.on(worker, chains + "xargs -n1 nft list chain ip kube-proxy || true"))
                    .contains("dnat to"));
        }
        awaitHealthy(NODES);
    }

    @Test
    @Order(10)
    void theStatusNamesALostWorkerAndItsWorkload() throws IOException {
        eventually(() -> assertThat(listedVolume().path("bytes").asLong()).isGreaterThan(3 << 20));
        kubeletConfig = save("kubelet.conf", site.on(worker, "cat " + CONFIG + "kubelet.conf"));

        site.powerOff(worker);

        eventually(() -> {
            JsonNode status = rest().get("/cluster/status");
            assertThat(status.path("health").asString()).isEqualTo("degraded");
            assertThat(status.at("/problems/0").toString()).contains(worker.name(), CLAIM);
            assertThat(status.path("workloads"))
                    .filteredOn(workload -> workload.path("name").asString().equals("default/db"))
                    .extracting(workload -> workload.path("ready").asInt())
                    .containsExactly(0);
        });
        // The nodes notice the loss before the group does, and only then does a removal skip the move of the data.
        eventually(() -> assertThat(ClusterCalls.current(edge(1)).findValuesAsString("state"))
                .contains("away"));
    }

    private JsonNode listedVolume() throws IOException {
        JsonNode items = rest().get("/volumes").path("items");
        assertThat(items.valueStream().map(item -> item.path("volume").asString()))
                .containsExactly(volume);
        return items.get(0);
    }

    @Test
    @Order(11)
    void aRemovedWorkerLosesItsAccessButKeepsItsData() throws IOException {
        String node = "/cluster/nodes/" + workerId;
        assertThat(rest().delete(node + "?dryRun=true").toString()).contains(CLAIM, "3.1 MiB");
        assertThat(kubectl(read(kubeletConfig, edge(1), "services"))).contains("ServiceList");

        submit("DELETE", node, Map.of());

        eventually(() -> assertThat(kubectl("get nodes -o name").lines()).hasSize(NODES - 1));
        for (Agent server : controlPlane()) {
            awaitFailure(read(kubeletConfig, server, "services"), "Error from server");
            assertThat(kubectl(read(site.kubeconfig(), server, "services"))).contains("ServiceList");
        }
        site.powerOn(worker);
        eventually(() -> assertClean(worker));
        assertDataIsOnTheWorker();
        eventually(() -> assertThat(get("pod db-0").at("/status/conditions").findValuesAsString("reason"))
                .contains("Unschedulable"));
        assertThat(get("pvc data-db-0").at("/spec/volumeName").asString()).isEqualTo(volume);
        assertThat(listedVolume().path("state").asString()).isEqualTo("unavailable");
    }

    @Test
    @Order(12)
    void deletingTheClusterLeavesOnlyTheVolume() throws IOException {
        submit("DELETE", "/cluster", Map.of());

        ClusterCalls.awaitDeleted(edge(1));
        for (Agent agent : site.agents()) {
            eventually(() -> assertClean(agent));
            assertThat(site.on(agent, "find /run -type s"))
                    .as("sockets on %s", agent.name())
                    .doesNotContain("/run/containerd/s/", "/run/nri/");
        }
        assertThat(listedVolume().path("claim").asString()).isEqualTo(CLAIM);
        assertDataIsOnTheWorker();
    }

    @Test
    @Order(13)
    void aVolumeIsErasedOnlyWithTheRightConfirmation() throws IOException {
        String path = "/volumes/default/volumes/" + volume;
        assertThat(rest().send("DELETE", path, BodyPublishers.ofString("{\"confirm\": \"yes\"}"))
                        .refusal())
                .isEqualTo("not-confirmed");
        assertDataIsOnTheWorker();

        assertThat(shell(edge(1), "volume:list")).contains(volume, CLAIM);
        shell(edge(1), "volume:delete --confirm " + CLAIM + " " + volume);

        assertThat(site.on(worker, "ls /var/lib/bowline-volumes")).isEmpty();
        eventually(() -> assertThat(rest().get("/volumes").path("items")).isEmpty());
    }
}
