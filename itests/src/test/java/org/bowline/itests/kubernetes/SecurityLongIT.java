package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.itests.Agent;
import org.bowline.itests.TestAgents;
import org.bowline.itests.hostile.ForgedRequests;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Attacks a default cluster of two nodes with an operator's uploads and with the keys of its worker. */
class SecurityLongIT extends KubernetesScenario {
    private static final String CLAIM = "default/ledger";
    private static final String HOST_LABEL = "node-restriction.kubernetes.io/bowline-host";

    private Agent server;
    private Agent worker;
    private ForgedRequests thief;

    @BeforeAll
    void start() throws IOException, GeneralSecurityException {
        site = TestAgents.kubernetesSite(2);
        server = edge(1);
        worker = edge(2);
        thief = new ForgedRequests(worker, server);
    }

    @Test
    @Order(1)
    void aDefaultClusterConfinesItsPodsAndEtcd() throws IOException {
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.busybox());
        site.createCluster(
                site.planCluster(bundle, List.of(server), List.of(worker), Map.of("virtual-ip", site.virtualIp())));
        eventually(() -> apply("ledger.yaml", Map.of()));
        kubectl("wait pod/ledger --for=condition=Ready --timeout=300s");
        kubectl("exec ledger -- touch /data/precious");

        assertThat(kubectl("exec ledger -- cat /proc/1/status")).contains("Seccomp:\t2");
        assertThat(site.on(server, "find /sys/fs/cgroup -path '*/pod*/pids.max' -exec cat {} +")
                        .lines())
                .contains("4096");
        assertThat(site.on(server, "ls /proc/$(pgrep -x etcd)/root" + CONFIG).lines())
                .containsExactly("etcd-ca.crt", "etcd-member.crt", "etcd-member.key");
        assertThat(site.on(server, "cat " + CONFIG + "etcd-member.key"))
                .isNotEqualTo(site.on(server, "cat " + CONFIG + "node.key"));
        CisAssessment.verify(site, server);
    }

    @Test
    @Order(2)
    void theAuditLogNamesASecretButNotItsValue() throws IOException {
        kubectl("create secret generic till --from-literal=pin=open-sesame!");
        String encoded = get("secret till").at("/data/pin").asString();

        eventually(() -> assertThat(shell(server, "cluster:logs edge-1 --component audit"))
                .contains("200 get /api/v1/namespaces/default/secrets/till"));
        assertThat(server.base().resolve("data/kubernetes/node/daemons/kube-apiserver/audit.log"))
                .content()
                .doesNotContain("open-sesame", encoded);
    }

    private void assertRefused(String protocol, String operations, String argument, String cause) throws IOException {
        for (String operation : operations.split(" ")) {
            assertThat(thief.call(protocol, operation + " " + argument))
                    .as("%s %s %s", protocol, operation, argument)
                    .startsWith("F")
                    .contains(cause);
        }
    }

    @Test
    @Order(3)
    void aWorkerGetsNoKeysAndNoOtherNodesCertificate() throws IOException {
        assertRefused(
                "kubernetes/1",
                "KEYS ADD_MEMBER PROMOTE_MEMBER MEMBERS DEFRAGMENT CHECK_NETWORK CHECK_VOLUME",
                "0",
                "only between control-plane nodes");

        String request = "{'name':'%s','address':'%s','publicKey':'%s'}";
        String key = site.on(worker, "grep -v ^- " + CONFIG + "node.pub").replace("\n", "");
        String address = site.host(worker).address();
        assertThat(thief.call("kubernetes/1", "SIGN " + request.formatted(worker.name(), address, key)))
                .startsWith("R")
                .doesNotContain("PRIVATE");
        assertRefused("kubernetes/1", "SIGN", request.formatted(server.name(), address, key), "not known");
        assertRefused("kubernetes/1", "SIGN", request.formatted(worker.name(), site.virtualIp(), key), "not known");
    }

    @Test
    @Order(4)
    void aWorkerCannotTouchVolumesRunHooksOrForgeSnapshots() throws IOException {
        String volume = site.volume(CLAIM).path("volume").asString();
        String source = "{'claim':'%s','volume':'%s','host':'%s'}".formatted(CLAIM, volume, id(server));
        assertRefused(
                "volumes/1",
                "LIST CREATE CREATE_EPHEMERAL SEAL DISCARD CHECK_ERASE ERASE",
                "{'volume':" + source + "}",
                "not a leader");
        assertRefused("snapshot-tasks/1", "TAKE RESTORE SPACE", "{'key':'a','serial':0}", "not a leader");

        // Without the root chunk as proof, an offer would make the worker a holder of any snapshot.
        String key = "{'master':'%s','claim':'%s','host':'%s'}".formatted("0".repeat(32), CLAIM, id(server));
        String contents =
                "{'root':'sha256:%s','key':%s,'time':'2020-01-01T00:00:00Z','bytes':1}".formatted("0".repeat(64), key);
        String snapshot = "{'name':'forged','trigger':'backup','source':%s,'contents':%s,'holders':{}}"
                .formatted(source, contents);
        String offer =
                "OFFER {'assignment':{'group':'other','snapshot':%s},'rootChunkBase64':'AAAA'}".formatted(snapshot);
        assertThat(thief.call("snapshot-offers/1", offer)).isEqualTo("Rfalse");
        assertThat(thief.fetchChunk("0".repeat(64))).isEmpty();
        assertThat(kubectl("exec ledger -- ls /data")).contains("precious");
    }

    @Test
    @Order(5)
    void aWorkerCannotStopAHostOrSetItsClock() throws IOException {
        assertRefused("power/1", "CHECK STOP_ROLE POWEROFF REBOOT RESUME_ROLE", "{'name':'admin'}", "Only a leader");
        assertRefused("time/1", "SET", "{'time':0}", "does not support");
        assertThat(thief.call("time/1", "READ ''")).startsWith("R");
    }

    @Test
    @Order(6)
    void malformedArgumentsAreRefused() throws IOException {
        String own = "{'name':'%s','address':'%s'"
                .formatted(worker.name(), site.host(worker).address());
        for (String argument : List.of(
                "null", "{}", "[".repeat(100_000), own + "}", own + ",'publicKey':''}", own + ",'publicKey':'MAA='}")) {
            assertRefused("kubernetes/1", "SIGN", argument, "detail");
            assertRefused("snapshot-offers/1", "OFFER", argument, "detail");
            assertRefused("snapshot-keys/1", "STORE", argument, "detail");
        }
        awaitHealthy(2);
    }

    @Test
    @Order(7)
    void aKubeletCannotAttractAnotherHostsVolumesOrKeepItsNode() throws IOException {
        assertThat(get("pv").findValue("nodeAffinity").findValuesAsString("key"))
                .containsExactly(HOST_LABEL);
        String asKubelet = "--kubeconfig=%s --server=https://%s:6443 "
                .formatted(
                        save("kubelet.conf", site.on(worker, "cat " + CONFIG + "kubelet.conf")),
                        site.host(server).address());
        String label = "label node edge-2 --overwrite ";
        kubectl(asKubelet + label + "harmless=yes");

        Map.of(
                        label + HOST_LABEL + "=" + id(server),
                        "not allowed to modify labels",
                        label + "bowline.io/host=" + id(server),
                        "its own host",
                        label + "kubernetes.io/hostname=edge-1",
                        "its own name",
                        "patch node edge-2 -p {\"metadata\":{\"finalizers\":[\"example.com/keep\"]}}",
                        "cannot change the finalizers")
                .forEach((attack, cause) -> assertThatIOException()
                        .isThrownBy(() -> kubectl(asKubelet + attack))
                        .withMessageContaining(cause));
    }

    /** kube-proxy adds this element when the last API server stops, and must still reach the next one. */
    @Test
    @Order(8)
    void kubeProxyCannotLockItselfOutOfTheApi() throws IOException {
        String api = get("service kubernetes").at("/spec/clusterIP").asString();
        String map = " ip kube-proxy no-endpoint-services";
        site.on(
                worker,
                "nft add element %s '{ %s . tcp . 443 : goto reject-chain }' && pkill -KILL -x kube-proxy"
                        .formatted(map, api));

        eventually(() -> assertThat(site.on(worker, "nft list map" + map)).doesNotContain(api + " "));
    }

    /** The uploaded image has no program, so a pod that used it could not become ready. */
    @Test
    @Order(9)
    void anUploadWithTheTagsOfTheSystemImagesDoesNotRun() throws IOException {
        TestImages archive = new TestImages();
        try (InputStream in = Files.newInputStream(Inputs.bundle(Inputs.VERSION))) {
            KubernetesManifest manifest = KubernetesManifest.read(in, IOException::new);
            for (String tag : List.of(manifest.pauseImage(), manifest.dnsImage(), manifest.ingressImage())) {
                archive.list(tag, archive.image("amd64", TestImages.layer(100, 1)));
            }
        }
        site.upload(Files.write(site.lab().directory().resolve("impostors.tar"), archive.tar()));

        site.powerOff(worker);
        site.powerOn(worker);
        eventually(() -> assertThat(site.on(worker, "ps -e -o comm=")).contains("pause", "coredns"));
        awaitHealthy(2);

        kubectl("create ingress web --rule=web.example.com/=kubernetes:443");
        eventually(() -> assertThat(site.on(server, "ps -e -o comm=")).contains("traefik"));
        assertThat(get("daemonsets -n kube-system").findValuesAsString("image"))
                .allMatch(image -> image.contains("@sha256:"));
    }
}
