package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.itests.netns.VirtualNetwork.address;
import static org.bowline.itests.netns.VirtualNetwork.addressElsewhere;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Tests four packaged agents on a LAN with packet loss, partitions and address changes. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetnsIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration HEALED = TIMEOUT.plusSeconds(60);
    private static final Set<String> ENDED = Set.of("completed", "failed");

    private static final Map<String, Rest> RESTS = new HashMap<>();

    @AutoClose
    private static NetworkedSite lan;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Agent d;

    @BeforeAll
    static void fourLinkedHosts() throws Exception {
        lan = new NetworkedSite("netns");
        a = lan.start("alpha", 11);
        b = lan.start("beta", 12);
        c = lan.start("gamma", 13);
        d = lan.start("delta", 14);
        lan.awaitReady();
        for (Agent follower : List.of(b, c, d)) {
            Site.link(follower, Site.token(a), TIMEOUT);
        }
        awaitGreen(TIMEOUT);
    }

    @Test
    @Order(1)
    void aFollowerWhoseAddressChangedIsFoundAgainAndItsRowShowsBoth() throws Exception {
        lan.host(d).moveTo(address(24));

        for (Agent agent : List.of(a, b, c)) {
            awaitRow(agent, "delta", row -> isAt(row, address(24)), HEALED);
            JsonNode moved = row(agent, "delta").path("moved");
            assertThat(moved.path("from").path(0).asString()).isEqualTo(address(14));
            assertThat(moved.path("to").path(0).asString()).isEqualTo(address(24));
        }
        assertUploadReaches("after-move.bin", List.of(a, b, c, d));
    }

    @Test
    @Order(2)
    void aLeaderWhoseAddressChangedIsFoundAgainByAll() throws Exception {
        lan.host(a).moveTo(address(21));

        for (Agent agent : List.of(b, c, d)) {
            awaitRow(agent, "alpha", row -> isAt(row, address(21)), HEALED);
        }
        assertUploadReaches("after-leaders-move.bin", List.of(a, b, c, d));
    }

    @Test
    @Order(3)
    void oneWayPacketLossIsShownAndRecoversAutomatically() throws Exception {
        lan.host(b).dropPacketsFrom(lan.hosts(a));

        awaitRow(a, "beta", row -> health(row).equals("unreachable"), TIMEOUT);
        awaitRow(b, "alpha", row -> health(row).equals("unreachable"), TIMEOUT);
        awaitRow(b, "gamma", NetnsIT::isHealthy, TIMEOUT); // the followers can still reach each other
        lan.heal();
        awaitGreen(HEALED);
    }

    @Test
    @Order(4)
    void withAFifthOfThePacketsLostAHostLinksAndContentArrives() throws Exception {
        rest(c).delete("/link");
        Site.await(
                "gamma is standalone",
                TIMEOUT,
                () -> rest(c).get("/hosts").path("items").size() == 1);
        for (VirtualNetwork.Host host : lan.hosts(a, b, c, d)) {
            host.setPacketLoss(0.2);
        }

        Site.await("gamma linked through the loss", HEALED, NetnsIT::linksGamma);
        assertUploadReaches("through-loss.bin", List.of(a, b, c, d));

        lan.heal();
        awaitGreen(HEALED);
    }

    /** Makes one link attempt. The connection timeouts are short, so packet loss can make an attempt fail. */
    private static boolean linksGamma() throws IOException {
        JsonNode token = rest(a).get("/leader/token");
        if (token.path("leftSeconds").asDouble() < 40) {
            return false; // the leader generates a new token automatically
        }
        Map<String, String> pasted = Map.of("token", token.path("text").asString());
        rest(c).post("/link", pasted);
        Site.await("the link attempt finishes", HEALED, () -> ENDED.contains(status(rest(c).get("/link"))));
        JsonNode link = rest(c).get("/link");
        boolean linked = status(link).equals("completed");
        if (!linked) {
            assertThat(link.at("/last/reason/code").asString())
                    .as("%s", link)
                    .matches(".*-unreachable|pairing-interrupted");
        }
        return linked;
    }

    private static String status(JsonNode link) {
        return link.at("/last/status").asString();
    }

    @Test
    @Order(5)
    void aSlowLinkDoesNotSlowOtherHosts() throws Exception {
        lan.host(d).slow("1mbit");
        lan.host(c).slow("1mbit");

        assertUploadReaches("slow.bin", List.of(a, b));
        assertUploadReaches("slow-2.bin", List.of(a, b, c, d));

        lan.host(d).fast();
        lan.host(c).fast();
        awaitGreen(HEALED);
    }

    @Test
    @Order(6)
    void afterASplitTheOperatorLetsAllHostsFollowTheHigherGeneration() throws Exception {
        List<VirtualNetwork.Host> left = lan.hosts(a, d);
        List<VirtualNetwork.Host> right = lan.hosts(b, c);
        try (GenerationWatch seen = new GenerationWatch(List.of(b, c))) {
            VirtualNetwork.split(left, right);
            assertThat(refusal(b, "/leader/takeover")).isEqualTo("leader-reachable");
            Site.await(
                    "beta may take over",
                    HEALED,
                    () -> rest(b).get("/leader").path("cannotTakeOver").isNull());

            rest(b).post("/leader/takeover", Map.of());
            upload(a, "only-left.bin");
            awaitRow(c, "beta", row -> row.path("leader").asBoolean(), TIMEOUT);
            upload(b, "only-right.bin");
            assertThat(generation(a)).isEqualTo(1);
            assertThat(generation(d)).isEqualTo(1);
            assertThat(generation(c)).isEqualTo(2);

            lan.heal();
            Site.await(
                    "alpha, which kept running, asks its operator although most members follow beta",
                    HEALED,
                    () -> rest(a).get("/leader").at("/challenge/following").asInt() == 2);
            assertThat(generation(a)).isEqualTo(1);
            rest(a).post("/leader/yield", Map.of());
            for (Agent agent : lan.agents()) {
                awaitRow(agent, "beta", row -> row.path("leader").asBoolean(), HEALED);
                assertThat(generation(agent)).isEqualTo(2);
            }
            awaitGreen(HEALED);
            assertThat(seen.faults()).isEmpty();
            assertThat(seen.steps(b)).isEqualTo(2);
        }
        JsonNode aside = rest(a).get("/group/aside").path("items");
        assertThat(aside).hasSize(1);
        assertThat(aside.toString()).contains("only-left.bin");
        assertThat(names(a)).contains("only-right.bin").doesNotContain("only-left.bin");
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).isEqualTo(names(b));
        }
    }

    @Test
    @Order(7)
    void aGroupThatMovedToAnotherSubnetIsFoundAgain() throws Exception {
        int number = 11;
        for (VirtualNetwork.Host host : lan.hosts(a, b, c, d)) {
            host.dropAnnouncements();
            host.moveTo(addressElsewhere(number++));
        }
        Agent leader = rest(a).get("/leader").path("leading").asBoolean() ? a : b;
        Site.await(
                "delta has lost its leader",
                TIMEOUT,
                () -> rest(d).get("/link").path("leaderLostSeconds").isNumber());

        String token = rest(leader).get("/leader/token").path("text").asString();
        rest(d).post("/link", Map.of("token", token));
        awaitRow(leader, "delta", row -> isAt(row, addressElsewhere(14)), TIMEOUT);

        lan.heal();
        awaitGreen(HEALED);
    }

    /** A REST client for the host's current address. */
    private static Rest rest(Agent agent) {
        String url = "https://" + lan.host(agent).ip() + ":5080";
        return RESTS.computeIfAbsent(url, key -> new Rest(url, agent.token()));
    }

    private static void awaitGreen(Duration limit) throws IOException {
        for (Agent agent : lan.agents()) {
            Site.await("four green hosts on " + agent.name(), limit, () -> {
                int green = 0;
                for (JsonNode row : rest(agent).get("/hosts").path("items")) {
                    green += isHealthy(row) && Site.synced(row) ? 1 : 0;
                }
                return green == lan.agents().size();
            });
        }
    }

    private interface Wanted {
        boolean is(JsonNode row);
    }

    private static void awaitRow(Agent reader, String name, Wanted wanted, Duration limit) throws IOException {
        JsonNode[] last = new JsonNode[1];
        try {
            Site.await(name + " has the expected state on " + reader.name(), limit, () -> {
                for (JsonNode row : rest(reader).get("/hosts").path("items")) {
                    if (row.path("name").asString().equals(name)) {
                        last[0] = row;
                        return wanted.is(row);
                    }
                }
                return false;
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; it is " + last[0], e);
        }
    }

    private static JsonNode row(Agent reader, String name) throws IOException {
        for (JsonNode row : rest(reader).get("/hosts").path("items")) {
            if (row.path("name").asString().equals(name)) {
                return row;
            }
        }
        throw new IOException("no row " + name);
    }

    private static boolean isAt(JsonNode row, String ip) {
        return isHealthy(row) && row.path("addresses").path(0).asString().equals(ip);
    }

    private static boolean isHealthy(JsonNode row) {
        return health(row).equals("healthy");
    }

    private static String health(JsonNode row) {
        return row.path("health").path("state").asString();
    }

    private static void upload(Agent leader, String name) throws IOException {
        Rest.Response response =
                rest(leader).send("PUT", "/uploads/" + name, BodyPublishers.ofString(name.repeat(20_000)));
        assertThat(response.status()).as(response.body().toString()).isLessThan(300);
    }

    private static void assertUploadReaches(String name, List<Agent> agents) throws IOException {
        Agent leader = lan.agents().get(0);
        upload(leader, name);
        for (Agent agent : agents) {
            Site.await(name + " on " + agent.name(), HEALED, () -> names(agent).contains(name) && isSynced(agent));
        }
    }

    private static boolean isSynced(Agent agent) throws IOException {
        for (JsonNode row : rest(agent).get("/hosts").path("items")) {
            if (row.path("self").asBoolean()) {
                return Site.synced(row);
            }
        }
        return false;
    }

    private static List<String> names(Agent agent) throws IOException {
        return rest(agent).get("/content").path("items").findValuesAsString("name");
    }

    private static long generation(Agent agent) throws IOException {
        return rest(agent)
                .get("/diagnostics/state")
                .path("group")
                .path("generation")
                .asLong();
    }

    private static String refusal(Agent agent, String path) throws IOException {
        return rest(agent).send("POST", path, Rest.json(Map.of())).refusal();
    }
}
