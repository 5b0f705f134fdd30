package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * A cluster scenario with five hosts and a sixth that joins later. A host must be a leader if and only if it is a
 * control-plane node.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterSlowIT {
    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Agent d;
    private static Agent e;
    private static Agent f;

    @BeforeAll
    static void linkFive() throws Exception {
        site = TestAgents.linked("cluster", "alpha", "beta", "gamma", "delta", "epsilon");
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
        d = site.agent("delta");
        e = site.agent("epsilon");
    }

    @Test
    @Order(1)
    void anInvalidClusterIsRefusedWithTheReason() throws Exception {
        JsonNode before = Site.state(a);

        assertThat(refusal(a, List.of(a, b), List.of(d))).isEqualTo("control-plane-even");
        assertThat(refusal(a, List.of(b, c, d), List.of())).isEqualTo("control-plane-without-leader");
        assertThat(refusal(b, List.of(b), List.of())).isEqualTo("use-the-leader");
        JsonNode plan =
                a.rest().post("/cluster?dryRun=true", ClusterCalls.createRequest(a, "", List.of(a, b, c), List.of(d)));
        assertThat(plan.path("missing")).isEmpty();
        assertThat(plan.path("changes")).hasSize(4);
        assertThat(Site.state(a)).isEqualTo(before);
    }

    private static String refusal(Agent by, List<Agent> leaders, List<Agent> workers) throws IOException {
        Map<String, Object> order = ClusterCalls.createRequest(by, "", leaders, workers);
        return by.rest().send("POST", "/cluster", Rest.json(order)).refusal();
    }

    @Test
    @Order(2)
    void everyControlPlaneNodeLeadsThoughTheCreatorWasKilled() throws Exception {
        ClusterCalls.submit(a, "/cluster", ClusterCalls.createRequest(a, "", List.of(a, b, c), List.of(d)));
        a.kill();
        a.start().awaitReady();
        ClusterCalls.awaitRunning(a, 4);

        for (Agent leader : List.of(a, b, c)) {
            Site.await(leader.name() + " has a token", Site.TIMEOUT, () -> ClusterCalls.hasToken(leader));
        }
        for (Agent agent : site.agents()) {
            Site.await(
                    "three leaders, seen by " + agent.name(),
                    Site.TIMEOUT,
                    () -> ClusterCalls.leaders(agent).equals(List.of("alpha", "beta", "gamma")));
        }
        assertThat(ClusterCalls.hasToken(d)).isFalse();
        assertThat(ClusterCalls.hasToken(e)).isFalse();
        assertThat(Site.row(e, "delta").path("role").asString()).isEqualTo("worker");
        assertThat(Site.row(e, "delta").path("status").asString()).isEqualTo("in-use");
        assertThat(Site.row(a, "epsilon").path("status").asString()).isEqualTo("ready");
        assertAllLeadersShareJoinTokensAndUsers();
    }

    /** As a side effect, links the host zeta. */
    private static void assertAllLeadersShareJoinTokensAndUsers() throws IOException {
        String join = GroupAccess.joinLines(GroupAccess.joinToken(a, "rack-7"), b);
        GroupAccess.addAdmin(c, "ann");

        f = site.start(TestAgents.agent("zeta").with(join)).awaitReady();

        Site.awaitHosts(c, 6, Site::synced, "six Synced hosts", Site.TIMEOUT);
        assertThat(GroupAccess.usesLeft(c)).isEqualTo(1);
        c.rest().delete("/join-tokens/rack-7");
        Site.await(
                "the join token revoked on beta",
                Site.TIMEOUT,
                () -> b.rest().get("/join-tokens").path("items").isEmpty());
        GroupAccess.signIn(b, "ann");
        GroupAccess.signIn(f, "ann");
    }

    @Test
    @Order(3)
    void simultaneousUploadsOfOneNameAreBothKept() throws Exception {
        assertThat(upload(d, "no").refusal()).isEqualTo("use-the-leader");
        CompletableFuture<Rest.Response> other = CompletableFuture.supplyAsync(() -> upload(a, "of alpha"));

        assertThat(upload(c, "of gamma").status()).isEqualTo(201);

        assertThat(other.get().status()).isEqualTo(201);
        List<String> order = new ArrayList<>();
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 6, Site::synced, "six Synced hosts", Site.TIMEOUT);
            Site.await(
                    "two revisions of both.txt on " + agent.name(),
                    Site.TIMEOUT,
                    () -> revisions(agent).size() == 2);
            order.add(revisions(agent).toString());
        }
        assertThat(order).allMatch(order.get(0)::equals);
    }

    private static Rest.Response upload(Agent agent, String text) {
        try {
            return agent.rest().send("PUT", "/uploads/both.txt", BodyPublishers.ofString(text));
        } catch (IOException cause) {
            throw new java.io.UncheckedIOException(cause);
        }
    }

    private static List<String> revisions(Agent agent) throws IOException {
        List<String> revisions = new ArrayList<>();
        for (JsonNode item : agent.rest().get("/content").path("items")) {
            if (item.path("name").asString().equals("both.txt")) {
                revisions.add(item.path("revision").asInt() + " "
                        + item.path("digest").asString());
            }
        }
        return revisions.stream().distinct().toList();
    }

    @Test
    @Order(4)
    void anyControlPlaneNodeChangesTheGroupsSettings() throws Exception {
        String shared = "/config/bowline.ntp";
        String own = "/config/bowline.host";
        d.kill();

        assertThat(set(c, shared, "servers", "192.0.2.7")).isEqualTo(200);
        assertThat(set(e, own, "name", "gate-7")).isEqualTo(200);
        d.start().awaitReady();

        for (Agent agent : site.agents()) {
            Site.await(
                    agent.name() + " has the time server, and sees the name",
                    Site.TIMEOUT,
                    () -> agent.rest().get(shared).toString().contains("192.0.2.7")
                            && hosts(agent).contains("gate-7"));
        }
        assertThat(a.rest().get(own).at("/values/name/0").asString()).isEqualTo("alpha");
        assertThat(a.rest().get("/config/journal").at("/items/0/hostName").asString())
                .isEqualTo("gamma");
        assertThat(set(e, own, "name", "epsilon")).isEqualTo(200);
        for (Agent agent : site.agents()) {
            Site.await(
                    "the name is reverted to epsilon",
                    Site.TIMEOUT,
                    () -> hosts(agent).contains("epsilon"));
        }
    }

    private static List<String> hosts(Agent agent) throws IOException {
        return agent.rest().get("/hosts").path("items").findValuesAsString("name");
    }

    private static int set(Agent agent, String path, String field, String to) throws IOException {
        return agent.rest()
                .change(path, "*", Map.of("values", Map.of(field, to)))
                .status();
    }

    /** One leader assigns a role to a host while another leader unlinks the same host. */
    @Test
    @Order(5)
    void conflictingRequestsOnTwoLeadersAreSerialised() throws Exception {
        String id = ClusterCalls.id(a, e);
        Map<String, Object> role = Map.of("nodes", List.of(ClusterCalls.node(a, e, "worker")));
        CompletableFuture<Rest.Response> added =
                CompletableFuture.supplyAsync(() -> send(b, "POST", "/cluster/nodes", role));

        Rest.Response unlinked = send(c, "DELETE", "/hosts/" + id, Map.of());

        boolean isNode = added.get().status() < 300;
        assertThat(unlinked.status() < 300).isNotEqualTo(isNode);
        if (isNode) {
            assertThat(unlinked.refusal()).isEqualTo("in-use");
            ClusterCalls.awaitRunning(a, 5);
            b.rest().delete("/cluster/nodes/" + id);
            ClusterCalls.awaitRunning(a, 4);
        } else {
            assertThat(added.get().refusal()).isEqualTo("host-unknown");
            Site.awaitStandalone(e);
            Site.link(e, Site.token(c), Site.TIMEOUT);
        }
        ClusterCalls.awaitReady(a, e);
    }

    private static Rest.Response send(Agent agent, String verb, String path, Object body) {
        try {
            return agent.rest().send(verb, path, Rest.json(body));
        } catch (IOException cause) {
            throw new java.io.UncheckedIOException(cause);
        }
    }

    @Test
    @Order(6)
    void onlyAHostWithoutARoleCanBeUnlinked() throws Exception {
        String worker = "/hosts/" + ClusterCalls.id(a, d);
        assertThat(refused(c, "DELETE", worker)).isEqualTo("in-use");
        assertThat(refused(d, "DELETE", "/link")).isEqualTo("in-use");
        assertThat(refused(b, "DELETE", "/leader")).isEqualTo("in-use");

        c.rest().delete("/hosts/" + ClusterCalls.id(c, e));
        Site.awaitStandalone(e);
        Site.link(e, Site.token(c), Site.TIMEOUT);
        e.rest().delete("/link");

        Site.awaitHosts(a, 5, row -> true, "epsilon gone", Site.TIMEOUT);
        c.rest().delete("/cluster/nodes/" + ClusterCalls.id(c, d));
        ClusterCalls.awaitRunning(a, 3);
        ClusterCalls.awaitReady(a, d);
        ClusterCalls.awaitReady(d, d);
        d.rest().delete("/link");
        ClusterCalls.create(d, "", List.of(d), List.of());
        Site.await("delta leads", Site.TIMEOUT, () -> ClusterCalls.hasToken(d));
        assertThat(refused(d, "DELETE", "/leader")).isEqualTo("in-use");
        d.rest().delete("/cluster");
        ClusterCalls.awaitDeleted(d);
        ClusterCalls.awaitReady(d, d);
        d.rest().delete("/leader");
    }

    private static String refused(Agent agent, String verb, String path) throws IOException {
        return agent.rest().send(verb, path, BodyPublishers.noBody()).refusal();
    }

    @Test
    @Order(7)
    void aLostControlPlaneNodeIsReplaced() throws Exception {
        a.kill();
        Site.await(
                "alpha is unreachable",
                Site.TIMEOUT,
                () -> Site.row(b, "alpha")
                        .path("health")
                        .path("state")
                        .asString()
                        .equals("unreachable"));

        ClusterCalls.submit(
                b, "/cluster/nodes/" + ClusterCalls.id(b, a) + "/replace", Map.of("by", ClusterCalls.id(b, f)));
        b.kill();
        b.start().awaitReady();

        ClusterCalls.awaitRunning(c, 3);
        Site.await("zeta has a token", Site.TIMEOUT, () -> ClusterCalls.hasToken(f));
        a.start().awaitReady();
        Site.await("alpha is no longer a leader", Site.TIMEOUT, () -> !ClusterCalls.hasToken(a));
        ClusterCalls.awaitReady(a, a);
        ClusterCalls.awaitReady(b, a);
    }

    @Test
    @Order(8)
    void anyNodeDeletesTheClusterThoughAWorkerIsOff() throws Exception {
        ClusterCalls.submit(b, "/cluster/nodes", Map.of("nodes", List.of(ClusterCalls.node(b, a, "worker"))));
        ClusterCalls.awaitRunning(c, 4);
        String dead = Site.token(b);
        a.kill();

        c.rest().delete("/cluster");
        c.kill();
        c.start().awaitReady();

        for (Agent agent : List.of(b, c, f)) {
            ClusterCalls.awaitDeleted(agent);
        }
        // the leader is gamma, or its successor if gamma was down long enough to be replaced
        Site.await("one host leads, seen by all", Site.TIMEOUT, () -> {
            List<String> leaders = ClusterCalls.leaders(b);
            return leaders.size() == 1
                    && leaders.equals(ClusterCalls.leaders(c))
                    && leaders.equals(ClusterCalls.leaders(f))
                    && leaders.equals(withToken(b, c, f));
        });
        assertThat(Site.failure(d, dead, Site.TIMEOUT)).isIn("token-unknown", "not-leading");
        assertThat(Site.row(c, "alpha").path("status").asString()).isEqualTo("deleting");
        a.start().awaitReady();
        for (Agent agent : List.of(a, b, c, f)) {
            Site.awaitHosts(
                    agent,
                    4,
                    row -> row.path("status").asString().equals("ready") && Site.synced(row),
                    "four Ready and Synced hosts",
                    Site.TIMEOUT);
        }
    }

    /** The names of the hosts that generate tokens. */
    private static List<String> withToken(Agent... agents) throws IOException {
        List<String> names = new ArrayList<>();
        for (Agent agent : agents) {
            if (ClusterCalls.hasToken(agent)) {
                names.add(agent.name());
            }
        }
        return names;
    }
}
