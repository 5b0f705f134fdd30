package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Ordered tests that share one site. The hosts 1 to 3 start as control-plane nodes, and host 4 as a worker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class KubernetesScenario {
    static final String CONFIG = "/run/bowline-kubernetes/config/";

    /** Seven on each of the three control-plane nodes, and three on the worker. */
    static final int DAEMONS = 24;

    /** Subclasses start the site before their first test. */
    @AutoClose
    KubernetesSite site;

    @RegisterExtension
    final Steps steps = new Steps(() -> site.diagnostics());

    interface Action {
        void run() throws Exception;
    }

    /** Waits until the assertions pass. An I/O error, which includes a failed command, counts as not passing yet. */
    static void eventually(ThrowingRunnable assertions) {
        Awaitility.await()
                .atMost(Site.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertions);
    }

    Agent edge(int number) {
        return site.agent("edge-" + number);
    }

    List<Agent> controlPlane() {
        return site.agents().subList(0, 3);
    }

    Agent[] allAgents() {
        return site.agents().toArray(Agent[]::new);
    }

    Rest rest() {
        return site.running().get(0).rest();
    }

    String id(Agent agent) throws IOException {
        return ClusterCalls.id(edge(1), agent);
    }

    Agent virtualIpHolder() throws IOException {
        List<Agent> holders = site.virtualIpHolders();
        assertThat(holders).as("holders of the virtual IP").hasSize(1);
        return holders.get(0);
    }

    /** Returns the codes of everything that would prevent a cluster change. */
    List<String> dryRun(String method, String path, Object body) throws IOException {
        Rest.Response plan = rest().send(method, path + "?dryRun=true", Rest.json(body));
        return plan.status() >= 400
                ? List.of(plan.refusal())
                : plan.body().path("missing").findValuesAsString("code");
    }

    /** Requests a cluster change once, as soon as its dry run passes. */
    void submit(String method, String path, Object body) throws IOException {
        eventually(() -> assertThat(dryRun(method, path, body))
                .as("obstacles to %s %s", method, path)
                .isEmpty());
        String consent = path.matches("/cluster(/upgrade)?") ? "?accept=unsigned" : ""; // no test bundle is signed
        Rest.Response response = rest().send(method, path + consent, Rest.json(body));
        assertThat(response.status()).as("%s", response.body()).isEqualTo(202);
    }

    void addNode(Agent agent, String role) throws IOException {
        submit("POST", "/cluster/nodes", Map.of("nodes", List.of(ClusterCalls.node(edge(1), agent, role))));
    }

    static Map<String, Object> upgradeTo(String bundle) {
        return Map.of("content", bundle, "workersFirst", false);
    }

    /** Waits until the cluster has settled with the given number of nodes, and Kubernetes has no problems. */
    void awaitHealthy(int nodes) {
        eventually(() -> {
            JsonNode cluster = rest().get("/cluster").path("cluster");
            assertThat(cluster.path("state").asString()).as("%s", cluster).isEqualTo("running");
            assertThat(cluster.path("nodes"))
                    .extracting(node -> node.path("state").asString())
                    .hasSize(nodes)
                    .containsOnly("running");
            JsonNode status = rest().get("/cluster/status");
            assertThat(status.path("health").asString())
                    .as("%s", status.path("problems"))
                    .isEqualTo("healthy");
            assertThat(status.findValuesAsString("condition")).hasSize(nodes).containsOnly("Ready");
            assertThat(status.path("workloads"))
                    .as("the health ignores the workloads of applications")
                    .allMatch(one ->
                            one.path("ready").asInt() >= one.path("desired").asInt());
        });
    }

    void awaitVersion(String version) throws IOException {
        site.awaitSettled();
        eventually(() -> assertThat(rest().get("/cluster/status").findValuesAsString("version"))
                .isNotEmpty()
                .allMatch(kubelet -> kubelet.startsWith("v" + version)));
    }

    /** Waits until the application responds reliably. */
    static void awaitServing(String address) throws IOException {
        try (RequestLoad load = new RequestLoad(address, 80)) {
            load.awaitNoFailuresFor(Duration.ofSeconds(2));
        }
    }

    /** Asserts that no request to the virtual IP fails during the action. */
    void withoutFailedRequests(Action action) throws Exception {
        RequestLoad load = new RequestLoad(site.virtualIp(), 80, RequestLoad.BUSY_MACHINE);
        try (load) {
            action.run();
        }
        assertThat(load.requests()).isPositive();
        assertThat(load.failures())
                .as("failures among %d requests, sent at most %s apart", load.requests(), load.longestPause())
                .isEmpty();
    }

    /** Runs {@code bin/bowline} on a host and returns its standard output; fails if the exit code is not zero. */
    String shell(Agent agent, String arguments) throws IOException {
        return site.on(agent, "HOME=/run %s/bin/bowline --base %s %s".formatted(agent.home(), agent.base(), arguments));
    }

    /** Runs kubectl with arguments that are separated by spaces. */
    String kubectl(String arguments) throws IOException {
        return site.kubectl(arguments.split(" "));
    }

    void awaitFailure(String arguments, String error) {
        eventually(() ->
                assertThatIOException().isThrownBy(() -> kubectl(arguments)).withMessageContaining(error));
    }

    /** Returns the arguments of kubectl that list a resource with other credentials. */
    String read(Path kubeconfig, Agent server, String resource) {
        return "--kubeconfig=%s --server=https://%s:6443 get --raw /api/v1/%s"
                .formatted(kubeconfig, site.host(server).address(), resource);
    }

    /** Returns the node of each ready pod. */
    List<String> nodesServingHello() throws IOException {
        return get("pods -l app=hello")
                .path("items")
                .valueStream()
                .filter(pod -> pod.at("/status/containerStatuses/0/ready").asBoolean())
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> pod.at("/spec/nodeName").asString())
                .toList();
    }

    JsonNode get(String arguments) throws IOException {
        return Json.MAPPER.readTree(kubectl("get --request-timeout=10s -o json " + arguments));
    }

    /** Applies a resource of this package, after replacing each <code>${variable}</code>. */
    void apply(String resource, Map<String, String> variables) throws IOException {
        try (InputStream in = KubernetesScenario.class.getResourceAsStream(resource)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                text = text.replace("${" + variable.getKey() + "}", variable.getValue());
            }
            kubectl("apply -f " + save(resource, text));
        }
    }

    Path save(String name, String text) throws IOException {
        return Files.writeString(site.lab().directory().resolve(name), text);
    }

    /** Describes all daemons and containers. The result changes if any of them is restarted. */
    List<String> processes() throws IOException {
        List<String> found = new ArrayList<>();
        Daemons.on(site.agents()).forEach(one -> found.add(one.host() + " " + one.name() + " " + one.pid()));
        assertThat(found).hasSize(DAEMONS);
        for (JsonNode pod : get("pods --all-namespaces").path("items")) {
            JsonNode containers = pod.at("/status/containerStatuses");
            found.add(pod.at("/metadata/name").asString() + " " + containers.findValuesAsString("containerID")
                    + " restarts " + containers.findValuesAsString("restartCount"));
        }
        return found.stream().sorted().toList();
    }

    /** Returns the files below the given directories of a host that contain the text. */
    List<String> filesContaining(Agent agent, String text, String directories) throws IOException {
        // grep also fails for files that cannot be read, such as namespaces, so callers need a positive control.
        String command = "LC_ALL=C grep -rlsF -D skip -e '%s' %s || true".formatted(text, directories);
        return site.on(agent, command).lines().toList();
    }

    /** Asserts that nothing of Kubernetes, except for volumes, is on the host. */
    void assertClean(Agent agent) throws IOException {
        assertThat(Daemons.on(List.of(agent))).isEmpty();
        assertThat(agent.base().resolve("data/kubernetes/node")).doesNotExist();
        assertThat(site.on(agent, "ps -e -o comm="))
                .as("processes on %s", agent.name())
                .doesNotContain("containerd", "pause", "coredns", "busybox");
        assertThat(site.on(agent, "cat /proc/mounts"))
                .as("mounts on %s", agent.name())
                .doesNotContain("/var/lib/kubelet", "/run/bowline-kubernetes", "/data/kubernetes", "/run/netns/cni-");
        assertThat(site.on(agent, "ls /sys/class/net")).doesNotContain("cni-bowline", "veth");
        assertThat(site.on(agent, "ip -4 -o addr show dev eth0").lines()).hasSize(1);
        assertThat(site.on(agent, "ip -4 route").lines())
                .as("only the route to the LAN")
                .hasSize(1);
        assertThat(site.on(agent, "nft list tables")).doesNotContain("bowline", "kube", "cni_");
        assertThat(site.on(agent, "ls /run /var/lib").lines())
                .doesNotContain("bowline-kubernetes", "bowline-network-policy", "kubelet");
    }
}
