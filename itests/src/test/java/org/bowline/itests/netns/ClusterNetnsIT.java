package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.itests.netns.VirtualNetwork.address;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Laptop;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests three control-plane nodes through a network partition, the loss of two nodes and a change of all addresses. The
 * tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterNetnsIT {
    private static final String VIRTUAL_IP = address(100);

    @AutoClose
    private static NetworkedSite lan;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void threeLeaders() throws Exception {
        lan = new NetworkedSite("netns-cluster");
        a = lan.start("alpha", 31);
        b = lan.start("beta", 32);
        c = lan.start("gamma", 33);
        lan.awaitReady();
        Site.link(b, Site.token(a), Site.TIMEOUT);
        Site.link(c, Site.token(a), Site.TIMEOUT);
        awaitGreen();
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());
        awaitThreeLeaders();
    }

    @Test
    @Order(1)
    void duringASplitTheMinorityRefusesChanges() throws Exception {
        VirtualNetwork.split(lan.hosts(a, b), lan.hosts(c));

        Site.await(
                "gamma reports that it has no quorum",
                Site.TIMEOUT,
                // a change requested just before the partition was detected may still be committed
                () -> upload(c, "perhaps.txt").refusal().equals("majority-lost"));
        Rest.Response never = upload(c, "never.txt");
        assertThat(never.refusal()).isEqualTo("majority-lost");
        assertThat(never.body().path("detail").asString()).contains("alpha and beta have been unreachable since ");
        Site.await(
                "the majority side accepts changes",
                Site.TIMEOUT,
                () -> upload(a, "kept.txt").status() < 300);

        lan.heal();
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt").doesNotContain("never.txt");
        }
        Site.await(
                "gamma accepts uploads again",
                Site.TIMEOUT,
                () -> upload(c, "again.txt").status() == 201);
    }

    @Test
    @Order(2)
    void theLastNodeTakesOverAndLostNodesLeadAgainAfterTheirReturn() throws Exception {
        a.kill();
        b.kill();
        Site.await(
                "gamma may take over",
                Site.TIMEOUT.plusSeconds(60),
                () -> c.rest().get("/leader").path("cannotTakeOver").isNull());

        c.rest().post("/leader/takeover", Map.of());
        assertThat(upload(c, "alone.txt").status()).isEqualTo(201);

        a.start().awaitReady();
        b.start().awaitReady();
        Site.await(
                "alpha is challenged",
                Site.TIMEOUT.plusSeconds(60),
                () -> !a.rest().get("/leader").path("challenge").isNull());
        a.rest().post("/leader/yield", Map.of());
        awaitThreeLeaders();
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt", "again.txt", "alone.txt");
        }
    }

    @Test
    @Order(3)
    void aVirtualIpServesClientsButIsNeverAdvertised(@TempDir Path directory) throws Exception {
        lan.host(a).addVirtualIp(VIRTUAL_IP);
        lan.host(a).addPodBridge("10.244.1.1");
        String url = "https://" + VIRTUAL_IP + ":5080";

        JsonNode token = new Rest(url, a.token()).get("/leader/token");
        assertThat(token.path("addresses")).map(JsonNode::asString).containsExactly(address(31));
        Laptop laptop = new Laptop(directory);
        laptop.run(0, a.token(), "login", "site", url);
        String password = AgentFiles.secret();
        laptop.run(0, password, "--host", "site", "user:add", "ann", "--role", "admin");
        assertBrowserSignsIn(url, "ann", password);

        Agent follower = lan.start("delta", 34).awaitReady();
        Site.link(follower, Site.token(a), Site.TIMEOUT);
        awaitGreen();
    }

    /** The virtual IP and the pod bridge are still on alpha when its agent starts. */
    @Test
    @Order(4)
    void aGroupThatRestartsInAnotherSubnetRecoversAutomatically() throws Exception {
        restartAllAt(VirtualNetwork::addressElsewhere);

        awaitCurrentAddresses();
    }

    @Test
    @Order(5)
    void withoutAnnouncementsEachHostNeedsTheAddressOfOneControlPlaneNode() throws Exception {
        for (Agent agent : lan.agents()) {
            lan.host(agent).dropAnnouncements();
        }
        restartAllAt(number -> address(number + 10)); // addresses that no host has had before
        Site.await(
                "alpha has no quorum",
                Site.TIMEOUT,
                () -> upload(a, "lost.txt").refusal().equals("majority-lost"));

        for (Agent agent : lan.agents().subList(1, 4)) {
            Shell.Outcome ping = Shell.run(agent, "", "diag:ping", "alpha", "--address", address(41));
            assertThat(ping.exitCode()).as(ping.errors()).isZero();
        }

        awaitCurrentAddresses();
        lan.heal();
    }

    /** Deletes the cluster from the shell of a node that did not create it. */
    @Test
    @Order(6)
    void theNodeThatDeletesTheClusterLeadsAndContentStays() throws Exception {
        Shell.Outcome deleted = Shell.run(b, "", "cluster:delete", "-y", "--wait", "300");

        assertThat(deleted.exitCode()).as(deleted.errors()).isZero();
        for (Agent agent : lan.agents()) {
            ClusterCalls.awaitDeleted(agent);
            Site.await(
                    "beta is the only leader, seen by " + agent.name(),
                    Site.TIMEOUT,
                    () -> ClusterCalls.leaders(agent).equals(List.of("beta"))
                            && ClusterCalls.hasToken(agent) == (agent == b));
        }
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt", "again.txt", "alone.txt");
        }
        assertThat(Shell.run(b, "", "cluster:status").output()).startsWith("There is no cluster.");
    }

    /** Sends the requests of a browser: the page, the sign-in, and a change with the session cookie. */
    private static void assertBrowserSignsIn(String url, String user, String password) throws Exception {
        HttpClient browser = HttpClient.newBuilder()
                .sslContext(Rest.trusting())
                .cookieHandler(new CookieManager())
                .build();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/"))
                .timeout(Site.TIMEOUT)
                .headers("Origin", url, "Sec-Fetch-Site", "same-origin", "Content-Type", "application/json");
        assertThat(browser.send(request.build(), BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);

        request.uri(URI.create(url + "/api/v1/session")).POST(Rest.json(Map.of("name", user, "password", password)));
        HttpResponse<String> session = browser.send(request.build(), BodyHandlers.ofString());
        assertThat(session.statusCode()).as(session.body()).isLessThan(300);

        request.uri(URI.create(url + "/api/v1/hosts/" + ClusterCalls.id(a, b) + "/check"))
                .header(
                        "X-Bowline-Csrf",
                        Json.MAPPER.readTree(session.body()).path("csrf").asString())
                .POST(BodyPublishers.noBody());
        HttpResponse<String> check = browser.send(request.build(), BodyHandlers.ofString());
        assertThat(check.statusCode()).as(check.body()).isEqualTo(200);
    }

    /** Cuts the power of all hosts, and starts them in the given subnet. */
    private static void restartAllAt(IntFunction<String> subnet) throws IOException {
        int number = 31;
        for (Agent agent : lan.agents()) {
            agent.kill();
        }
        for (Agent agent : lan.agents()) {
            lan.host(agent).moveTo(subnet.apply(number++));
            agent.movedTo(lan.host(agent).ip());
            agent.start();
        }
        lan.awaitReady();
    }

    /** Waits until every member list has exactly the current addresses. Committing them requires a quorum. */
    private static void awaitCurrentAddresses() throws IOException {
        Map<String, List<String>> expected = new HashMap<>();
        lan.agents()
                .forEach(agent ->
                        expected.put(agent.name(), List.of(lan.host(agent).ip())));
        for (Agent agent : lan.agents()) {
            Site.await(agent.name() + " lists healthy hosts at " + expected, Site.TIMEOUT, () -> {
                Map<String, List<String>> listed = new HashMap<>();
                for (JsonNode row : agent.rest().get("/hosts").path("items")) {
                    if (row.at("/health/state").asString().equals("healthy")) {
                        listed.put(
                                row.path("name").asString(),
                                row.path("addresses")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList());
                    }
                }
                return listed.equals(expected);
            });
        }
    }

    private static void awaitThreeLeaders() throws IOException {
        for (Agent agent : lan.agents()) {
            Site.await(
                    agent.name() + " is one of three leaders",
                    Site.TIMEOUT.plusSeconds(60),
                    () -> ClusterCalls.hasToken(agent)
                            && ClusterCalls.leaders(agent).size() == 3);
        }
    }

    private static void awaitGreen() throws IOException {
        for (Agent agent : lan.agents()) {
            Site.awaitHosts(
                    agent,
                    lan.agents().size(),
                    row -> row.path("health").path("state").asString().equals("healthy") && Site.synced(row),
                    "all hosts are green",
                    Site.TIMEOUT.plusSeconds(60));
        }
    }

    private static Rest.Response upload(Agent agent, String name) throws IOException {
        return agent.rest().send("PUT", "/uploads/" + name, BodyPublishers.ofString(name));
    }

    private static List<String> names(Agent agent) throws IOException {
        JsonNode content = agent.rest().get("/content").path("items");
        return content.findValuesAsString("name");
    }
}
