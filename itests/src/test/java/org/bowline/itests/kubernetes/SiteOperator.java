package org.bowline.itests.kubernetes;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.api.plan.Plan;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.testkit.safety.SafetyTarget;
import tools.jackson.databind.JsonNode;

/**
 * Does over REST what the operator of a damaged site would do. Hosts can be renamed, so it uses their ids. Not
 * thread-safe.
 */
final class SiteOperator {
    static final int NODES = SafetyTarget.HOSTS;
    static final String APPLICATION = "/applications/guestbook";
    static final String RECOVER = "/cluster/recover";
    private static final String DAMAGED = ".*damaged.*cluster:recover.*";

    private final KubernetesSite site;
    private final HostFaults hosts;
    private final String bundle;
    private Agent preferred;

    SiteOperator(KubernetesSite site, HostFaults hosts) throws IOException {
        this.site = site;
        this.hosts = hosts;
        preferred = hosts.all().get(0);
        bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.application("guestbook-1.0.0.tar"));
    }

    /** Sends the following requests to this host whenever it responds and is a leader. */
    void prefer(Agent host) {
        preferred = host;
    }

    /** Returns the host that receives the requests. It is a leader if one responds. */
    Agent leader() throws IOException {
        List<Agent> candidates = new ArrayList<>(hosts.responding());
        candidates.sort(Comparator.comparing(host -> host != preferred));
        for (Agent host : candidates) {
            if (self(host).path("leader").asBoolean()) {
                return host;
            }
        }
        return candidates.stream().findFirst().orElseThrow(() -> new IOException("No agent is running"));
    }

    Rest rest() throws IOException {
        return leader().rest();
    }

    /** Returns a host's own row of the host table. */
    static JsonNode self(Agent host) throws IOException {
        return host.rest()
                .get("/hosts")
                .path("items")
                .valueStream()
                .filter(row -> row.path("self").asBoolean())
                .findFirst()
                .orElseThrow(() -> new IOException(host.name() + " does not list itself"));
    }

    static String id(Agent host) throws IOException {
        return self(host).path("id").asString();
    }

    /** Requests a plan, shows it to the reviewer, and executes exactly that plan. */
    JsonNode confirm(String method, String path, Object body, Consumer<Plan> reviewer) throws IOException {
        Rest rest = rest();
        Plan plan = Json.MAPPER.treeToValue(
                accepted(rest.send(method, path + "?dryRun=true", Rest.json(body))), Plan.class);
        if (plan.refused().isPresent()) {
            throw new IOException(plan.title() + ": " + plan.refused().get().detail());
        }
        reviewer.accept(plan);
        return accepted(rest.send(method, path + "?plan=" + plan.fingerprint(), Rest.json(body)));
    }

    /** Executes a plan that must not lose any data. */
    JsonNode confirm(String method, String path, Object body) throws IOException {
        return confirm(method, path, body, plan -> {});
    }

    /** Returns whether a host would accept a request without arguments. */
    static boolean allows(Agent host, String path) throws IOException {
        Rest.Response plan = host.rest().send("POST", path + "?dryRun=true", Rest.json(Map.of()));
        return plan.status() == 200 && plan.body().path("missing").isEmpty();
    }

    static JsonNode accepted(Rest.Response response) throws IOException {
        if (response.status() >= 400) {
            throw new IOException(
                    response.refusal() + ": " + response.body().path("detail").asString());
        }
        return response.body();
    }

    /** Waits until an operation that the leader has accepted has ended, and throws if it has failed. */
    void await(JsonNode id) throws IOException {
        Rest rest = rest();
        String path = "/operations/" + id.asString();
        Site.await(
                path + " has ended",
                Site.TIMEOUT,
                () -> rest.get(path + "?wait=10").path("status").asString().matches("completed|failed"));
        JsonNode operation = rest.get(path);
        require(operation.path("status").asString().equals("completed"), operation);
    }

    /** Takes the next step towards three running nodes with the application. Throws unless that has been reached. */
    void repair() throws IOException {
        hosts.endAll();
        followPreferredHost();
        linkNewHosts();
        resumeUpdate();
        repairCluster();
        JsonNode kubernetes = rest().get("/cluster/status");
        require(kubernetes.findValuesAsString("condition").equals(Collections.nCopies(NODES, "Ready")), kubernetes);
        if (rest().get("/applications").findValuesAsString("health").stream().allMatch("not-installed"::equals)) {
            await(confirm("POST", "/applications", Map.of("source", "guestbook"))
                    .path("operation"));
        }
    }

    private void followPreferredHost() throws IOException {
        for (Agent host : hosts.all()) {
            if (host != preferred && allows(host, "/leader/yield")) {
                host.rest().post("/leader/yield", Map.of());
            }
        }
    }

    private void linkNewHosts() throws IOException {
        while (hosts.all().size() < NODES) {
            hosts.addDisk(hosts.addHost());
        }
        for (Agent host : hosts.all()) {
            if (host != preferred && host.rest().get("/hosts").path("items").size() == 1) {
                Site.link(host, Site.token(preferred), Site.TIMEOUT);
            }
        }
    }

    /** A rollout stops if a fault hits the host that is being updated. */
    private void resumeUpdate() throws IOException {
        JsonNode rollout = rest().send("GET", "/updates/rollout", HttpRequest.BodyPublishers.noBody())
                .body();
        if (rollout.path("state").asString().matches("paused|stopped")) {
            rest().post("/updates/" + rollout.path("id").asString() + "/resume", Map.of());
        }
    }

    private void repairCluster() throws IOException {
        JsonNode cluster = ClusterCalls.current(leader());
        List<Map<String, String>> missing = new ArrayList<>();
        for (Agent host : hosts.all()) {
            String id = id(host);
            if (!cluster.path("nodes").toString().contains(id)) {
                missing.add(Map.of("host", id, "role", "control-plane"));
            }
        }
        if (cluster.isNull()) {
            Map<String, String> parameters = Map.of("virtual-ip", site.virtualIp(), "control-plane-workloads", "true");
            confirm(
                    "POST",
                    "/cluster",
                    Map.of(
                            "name",
                            "edge",
                            "driver",
                            "kubernetes",
                            "content",
                            bundle,
                            "nodes",
                            missing,
                            "parameters",
                            parameters));
        }
        recoverIfAsked(cluster);
        List<String> states = cluster.path("nodes")
                .valueStream()
                .map(node ->
                        node.path("name").asString() + " " + node.path("state").asString() + " "
                                + node.path("reason").asString())
                .toList();
        require(cluster.path("state").asString().equals("running"), cluster.path("state") + " " + states);
        if (!missing.isEmpty()) {
            confirm("POST", "/cluster/nodes", Map.of("nodes", missing));
        }
        require(
                cluster.path("nodes")
                                .valueStream()
                                .filter(node -> node.path("state").asString().equals("running"))
                                .count()
                        == NODES,
                states);
    }

    /** Bowline must rebuild one of three members without help, so this applies only to a smaller etcd. */
    private void recoverIfAsked(JsonNode cluster) throws IOException {
        List<JsonNode> members = cluster.path("nodes")
                .valueStream()
                .filter(node -> !node.path("state").asString().matches("waiting|joining"))
                .toList();
        boolean damaged =
                members.stream().anyMatch(node -> node.path("reason").asString().matches(DAMAGED));
        if (!damaged || members.size() == NODES) {
            return;
        }
        for (Agent host : hosts.all()) {
            if (allows(host, RECOVER)) {
                prefer(host);
                await(confirm("POST", RECOVER, Map.of("confirm", "edge")).path("id"));
                return;
            }
        }
        if (members.size() == 1) {
            String backup = rest().get("/backups/etcd").at("/items/0/name").asString();
            await(restoreEtcd(backup).path("id"));
        }
    }

    /** Starts to restore one of the leader's etcd backups, and returns the operation. */
    JsonNode restoreEtcd(String backup) throws IOException {
        Agent leader = leader();
        JsonNode plan =
                accepted(leader.rest().send("POST", RECOVER + "?dryRun=true", Rest.json(Map.of("backup", backup))));
        String phrase = plan.required("phrase").asString(); // longer if the restore interrupts an upgrade
        JsonNode operation = confirm("POST", RECOVER, Map.of("backup", backup, "confirm", phrase));
        prefer(leader);
        return operation;
    }

    private static void require(boolean condition, Object status) throws IOException {
        if (!condition) {
            throw new IOException("The site reports " + status);
        }
    }

    /** Runs {@code bin/bowline} on a host, and returns its output. */
    String shell(Agent host, String arguments) throws IOException {
        return site.on(
                host,
                "HOME=/run timeout 600 %s/bin/bowline --base %s %s".formatted(host.home(), host.base(), arguments));
    }
}
