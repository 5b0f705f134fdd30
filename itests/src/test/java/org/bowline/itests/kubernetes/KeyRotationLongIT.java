package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Rotates the keys of three control-plane nodes and a worker. */
class KeyRotationLongIT extends ApplicationScenario {
    private static final int NODES = 4;
    private static final Duration ROTATION = Duration.ofMinutes(30);

    private StolenCredentials original;
    private String etcdBackup;

    @BeforeAll
    void createCluster() throws IOException {
        site = TestAgents.kubernetesSite(NODES, agent -> {});
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        site.upload(Inputs.busybox());
        site.installHello(2);
        // Port 80 then leads through Traefik, and port 8080 directly to the application.
        site.helm(
                "upgrade",
                "hello",
                Inputs.checkout("examples/charts/hello").toString(),
                "--reuse-values",
                "--set=port=8080");
        kubectl("create ingress hello --rule=/*=hello:8080");
        eventually(() -> kubectl("rollout status --namespace=kube-system daemonset/traefik"));
        awaitServing(site.virtualIp());
        kubectl("create secret generic password --from-literal=value=unchanged");
        kubectl("apply -f " + save("token.yaml", """
    apiVersion: v1
    kind: Secret
    metadata: {name: robot, annotations: {kubernetes.io/service-account.name: default}}
    type: kubernetes.io/service-account-token
    """));
        eventually(() -> assertThat(secret("robot", "token")).isNotEmpty());
        etcdBackup = rest().post("/backups/etcd", Map.of()).required("name").asString();
        original = StolenCredentials.copy(site, edge(2));
    }

    private String secret(String name, String key) throws IOException {
        return new String(
                Base64.getDecoder()
                        .decode(get("secret " + name).path("data").path(key).asString()),
                StandardCharsets.UTF_8);
    }

    private static JsonNode ring(Agent node) throws IOException {
        return Json.MAPPER.readTree(
                node.base().resolve("data/kubernetes/node/keys.json").toFile());
    }

    /** Returns the id of the keys with which a node signs, and that of the other accepted ones. */
    private JsonNode appliedKeys(Agent node) throws IOException {
        return Json.MAPPER
                .readTree(site.on(node, "cat " + CONFIG + "issued-for || echo {}"))
                .path("ids");
    }

    private boolean hasAppliedRing(Agent node) throws IOException {
        String compare = "[ %sissued-for -nt %s/data/kubernetes/node/keys.json ] && echo newer || true";
        return !site.on(node, compare.formatted(CONFIG, node.base())).isBlank();
    }

    private void awaitVersionOfKeys(Agent node, int version) throws IOException {
        Site.await(
                "version " + version + " of the keys",
                ROTATION,
                () -> ring(node).path("version").asInt() >= version);
    }

    private void assertReplaced(StolenCredentials stolen) throws IOException {
        awaitHealthy(NODES);
        site.fetchKubeconfig();
        for (Agent node : controlPlane()) {
            assertThat(stolen.acceptedBy(node))
                    .as("accepted by %s", node.name())
                    .isEmpty();
        }
        String id = appliedKeys(edge(1)).path("current").asString();
        assertThat(appliedKeys(edge(4))).isEqualTo(appliedKeys(edge(1)));
        assertThat(secret("password", "value")).isEqualTo("unchanged");
        eventually(() -> {
            String encryptionKeys = site.on(
                    edge(1),
                    "cd " + CONFIG
                            + "; etcdctl --endpoints=https://127.0.0.1:2379 --cacert=etcd-ca.crt --cert=etcd.crt --key=node.key"
                            + " get --prefix /registry/secrets/ | grep -ao 'secretbox:v1:key-[0-9a-f]*' | sort -u");
            assertThat(encryptionKeys.lines()).containsExactly("secretbox:v1:key-" + id);
            assertThat(get("configmap -n kube-system extension-apiserver-authentication")
                            .at("/data/client-ca-file")
                            .asString())
                    .containsOnlyOnce("BEGIN CERTIFICATE")
                    .isNotEqualTo(stolen.authority());
            // A pod from before the rotation has the old CA, and a token that Kubernetes has renewed.
            site.on(
                    edge(1),
                    "curl -sf --noproxy '*' --cacert %s/ca.crt -H 'Authorization: Bearer %s' https://127.0.0.1:6443/api"
                            .formatted(stolen.directory(), secret("robot", "token")));
        });
    }

    @Test
    @Order(1)
    void aRotationUnderLoadFailsNoRequestAndLeavesNoOldCredentialValid() throws Exception {
        String pods = kubectl("get pods -o name");
        String siteAuthority = shell(0, "ingress:certificate --ca");

        withoutFailedRequests(() -> whileServing(() -> {
            shell(0, "cluster:rotate-keys -y --no-wait");
            awaitVersionOfKeys(edge(1), 5);
        }));

        awaitFailure("get pods", "logged in");
        assertReplaced(original);
        assertThat(kubectl("get pods -o name")).isEqualTo(pods);
        assertThat(shell(0, "ingress:certificate --ca")).isNotEqualTo(siteAuthority);
    }

    @Test
    @Order(2)
    void aRotationSurvivesAKillInEachStepAndNodesThatWereOffCatchUp() throws Exception {
        StolenCredentials stolen = StolenCredentials.copy(site, edge(2));
        site.powerOff(edge(3));
        site.powerOff(edge(4));

        shell(0, "cluster:rotate-keys -y --no-wait");
        for (int version = 6; version <= 9; version++) {
            Agent victim = edge(version == 7 ? 2 : 1);
            awaitVersionOfKeys(victim, version);
            Site.await(victim.name() + " has applied the keys", ROTATION, () -> hasAppliedRing(victim));
            if (version == 9) {
                site.powerOff(victim);
                site.powerOn(victim);
            } else {
                site.killAgent(victim);
                site.startAgent(victim);
            }
            awaitVersionOfKeys(edge(1), version + 1);
        }
        site.powerOn(edge(3), edge(4));

        assertReplaced(stolen);
    }

    @Test
    @Order(3)
    void anOlderEtcdBackupIsRestoredWithoutItsKeys() throws Exception {
        kubectl("delete secret password");

        shell(0, "cluster:recover --backup " + etcdBackup + " --confirm edge");

        assertReplaced(original);
    }
}
