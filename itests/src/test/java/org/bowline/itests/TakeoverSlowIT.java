package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** A group without a cluster loses its leader, which comes back after a takeover. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TakeoverSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration LOST = TIMEOUT.plusSeconds(30);

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static String joinToken;

    @BeforeAll
    static void threeLinkedHostsWithContent() throws Exception {
        site = TestAgents.site("takeover");
        site.beforeFirstStart(agent -> agent.withTimer("leader-lost", Duration.ofSeconds(20)));
        a = site.start(TestAgents.agent("alpha"));
        b = site.start(TestAgents.agent("beta"));
        c = site.start(TestAgents.agent("gamma"));
        site.awaitReady();
        site.linkAll();
        GroupAccess.addAdmin(a, "ann");
        joinToken = GroupAccess.joinToken(a, "rack-7");
        upload(a, "before.bin");
        site.awaitSynced();
        Site.awaitSame(a, b);
    }

    @Test
    @Order(1)
    void aFollowerShowsALostLeaderAndRefusesChanges() throws Exception {
        assertThat(refusal("POST", b, "/leader/takeover")).isEqualTo("leader-reachable");
        a.kill();

        for (Agent agent : List.of(b, c)) {
            Site.await(
                    "alpha unreachable on " + agent.name(),
                    TIMEOUT,
                    () -> health(agent, "alpha").equals("unreachable"));
        }
        assertThat(names(b)).containsExactly("before.bin");
        Rest.Response response = b.rest().send("PUT", "/uploads/no.bin", BodyPublishers.ofString("no"));
        assertThat(response.refusal()).isEqualTo("use-the-leader");
        Site.await(
                "gamma and beta still see each other",
                TIMEOUT,
                () -> health(b, "gamma").equals("healthy") && health(c, "beta").equals("healthy"));
    }

    @Test
    @Order(2)
    void aTakeoverShowsItsPlanAndTheOtherHostFollows() throws Exception {
        Site.await(
                "beta may take over",
                LOST,
                () -> b.rest().get("/leader").path("cannotTakeOver").isNull());
        JsonNode before = Site.state(b);

        JsonNode plan = b.rest().post("/leader/takeover?dryRun=true", Map.of());
        assertThat(plan.path("changes").path(0).path("what").asString()).contains("generation 2");
        assertThat(plan.path("refused").isNull()).isTrue();
        assertThat(Site.state(b)).isEqualTo(before);

        b.rest().post("/leader/takeover", Map.of());

        assertThat(b.rest().get("/leader").path("leading").asBoolean()).isTrue();
        Site.await("gamma follows beta", TIMEOUT, () -> leader(c).equals("beta"));
        upload(b, "after.bin");
        Site.await(
                "gamma has the content uploaded on beta",
                TIMEOUT,
                () -> names(c).contains("after.bin") && health(c, "beta").equals("healthy"));
        GroupAccess.addAdmin(b, "bob");
        GroupAccess.signIn(c, "bob");
        GroupAccess.signIn(c, "ann");
    }

    @Test
    @Order(3)
    void afterAPowerCutAndFlippedBitsBothHostsHaveTheSameRoles() throws Exception {
        b.kill();
        c.kill();
        flipBit(b, "raft-meta");
        flipBit(c, "snapshot");
        b.start().awaitReady();
        c.start().awaitReady();

        assertThat(leader(b)).isEqualTo("beta");
        Site.await("gamma follows beta", TIMEOUT, () -> leader(c).equals("beta"));
        assertThat(generation(b)).isEqualTo(2);
        assertThat(generation(c)).isEqualTo(2);
    }

    @Test
    @Order(4)
    void theOldLeaderReturnsAndBecomesAFollower() throws Exception {
        a.start().awaitReady();

        Site.await("alpha follows beta", LOST, () -> leader(a).equals("beta"));
        for (Agent agent : site.agents()) {
            Site.awaitSame(b, agent);
            Site.awaitHosts(agent, 3, Site::synced, "three Synced hosts", LOST);
            assertThat(generation(agent)).isEqualTo(2);
            assertThat(names(agent)).containsExactlyInAnyOrder("before.bin", "after.bin");
        }
        assertThat(a.rest().get("/leader").path("leading").asBoolean()).isFalse();
        assertThat(a.rest().get("/group/aside").path("items")).isEmpty();
    }

    @Test
    @Order(5)
    void aForgottenHostBecomesStandaloneWhenItReturns() throws Exception {
        String path = "/hosts/" + Site.row(b, "gamma").path("id").asString() + "?forget=true";
        assertThat(refusal("DELETE", b, path)).isEqualTo("host-reachable");
        c.kill();
        Site.await("gamma unreachable", TIMEOUT, () -> health(b, "gamma").equals("unreachable"));

        b.rest().delete(path);

        Site.awaitHosts(b, 2, row -> true, "gamma forgotten", TIMEOUT);
        Site.awaitHosts(a, 2, row -> true, "gamma forgotten", TIMEOUT);
        c.start().awaitReady();
        Site.awaitHosts(c, 1, row -> row.path("self").asBoolean(), "gamma is standalone", LOST);
        Site.await(
                "gamma keeps its content in its own catalog",
                TIMEOUT,
                () -> names(c).containsAll(List.of("before.bin", "after.bin")));
    }

    @Test
    @Order(6)
    void aFollowerWithoutItsDataLinksAsANewHost() throws Exception {
        Site.link(c, Site.token(b), TIMEOUT);
        c.kill();
        AtomicFiles.deleteTree(c.base().resolve("data"));
        c.start().awaitReady();
        Site.awaitHosts(c, 1, row -> row.path("self").asBoolean(), "gamma is standalone", TIMEOUT);
        Site.await("the old row unreachable", TIMEOUT, () -> health(b, "gamma").equals("unreachable"));
        String old = Site.row(b, "gamma").path("id").asString();

        Site.link(c, Site.token(b), TIMEOUT);
        b.rest().delete("/hosts/" + old + "?forget=true");

        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 3, Site::synced, "three Synced hosts", TIMEOUT);
        }
    }

    @Test
    @Order(7)
    void theNewLeaderHonoursAndRevokesAJoinTokenOfTheOldOne() throws Exception {
        Agent d = site.start(TestAgents.agent("delta").with(GroupAccess.joinLines(joinToken, b)))
                .awaitReady();

        Site.awaitHosts(b, 4, Site::synced, "four Synced hosts", TIMEOUT);

        GroupAccess.signIn(d, "ann");
        assertThat(GroupAccess.usesLeft(b)).isEqualTo(1);
        b.rest().delete("/join-tokens/rack-7");
        assertThat(b.rest().get("/join-tokens").path("items")).isEmpty();
    }

    @Test
    @Order(8)
    void theAuditLogHasEveryActionAndIsComplete() throws Exception {
        assertThat(auditedActions(b)).contains("leader.takeover", "link.forget", "link.admit");
        assertThat(auditedActions(a)).contains("leader.yield", "leader.challenged");
        JsonNode[] merged = new JsonNode[1];
        Site.await( // a host that takes more than 5 s to respond is left out
                "the audit entries of all hosts", TIMEOUT, () -> {
                    merged[0] = b.rest().get("/audit?host=all&most=500");
                    return merged[0].path("missing").isEmpty();
                });
        assertThat(merged[0].path("items").findValuesAsString("host").stream().distinct())
                .contains(
                        Site.row(b, "alpha").path("id").asString(),
                        Site.row(b, "beta").path("id").asString());
        for (Agent agent : List.of(a, b)) {
            assertThat(agent.rest().get("/audit/verify").path("faults")).isEmpty();
        }
        String alpha = Site.row(b, "alpha").path("id").asString();
        assertThat(b.rest().get("/audit/verify?host=" + alpha).path("faults")).isEmpty();
    }

    private static void flipBit(Agent stopped, String name) throws IOException {
        try (Stream<Path> files = Files.walk(stopped.base().resolve("data/group"))) {
            Path file = files.filter(path -> path.endsWith(name)).findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        }
    }

    private static List<String> auditedActions(Agent agent) throws IOException {
        List<String> actions = new ArrayList<>();
        for (JsonNode line : agent.rest().get("/audit?most=500").path("items")) {
            actions.add(line.path("event").path("action").asString());
        }
        return actions;
    }

    private static void upload(Agent leader, String name) throws IOException {
        Rest.Response response =
                leader.rest().send("PUT", "/uploads/" + name, BodyPublishers.ofString(name.repeat(5000)));
        assertThat(response.status()).as(response.body().toString()).isLessThan(300);
    }

    private static List<String> names(Agent agent) throws IOException {
        return agent.rest().get("/content").path("items").findValuesAsString("name");
    }

    private static String health(Agent reader, String name) throws IOException {
        return Site.row(reader, name).path("health").path("state").asString();
    }

    private static String leader(Agent reader) throws IOException {
        for (JsonNode row : reader.rest().get("/hosts").path("items")) {
            if (row.path("leader").asBoolean()) {
                return row.path("name").asString();
            }
        }
        return "";
    }

    private static long generation(Agent agent) throws IOException {
        return Site.state(agent).path("group").path("generation").asLong();
    }

    private static String refusal(String method, Agent agent, String path) throws IOException {
        return agent.rest().send(method, path, Rest.json(Map.of())).refusal();
    }
}
