package org.bowline.itests.previous;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs two agents from the previous release alongside one from the current release, with each version in every role.
 * The tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SideBySideIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofSeconds(150);
    private static final Duration LOST = TIMEOUT.plusSeconds(30); // the 30 s timeout, plus time to display it
    private static final Path PREVIOUS = Path.of(System.getProperty("bowline.previous"));
    private static final String MODULE = "bowline-content";
    private static final String BUNDLE = "org.bowline.content";
    private static final String NEXT = "0.1.900";
    private static final int MIB = 1 << 20;

    @TempDir
    private static Path files;

    @AutoClose
    private static Site before;

    @AutoClose
    private static Site today;

    private static Releases releases;

    /** Runs the previous release. */
    private static Agent alpha;

    /** Runs the previous release. */
    private static Agent beta;

    /** Runs the current release. */
    private static Agent gamma;

    @BeforeAll
    static void threeHosts() throws Exception {
        // A module of this release may need an API version that the previous release lacks.
        releases = new Releases(PREVIOUS, files.resolve("releases"));
        before = new Site(PREVIOUS, TestAgents.fresh("previous"));
        today = TestAgents.site("today");
        alpha = trusting(before, "alpha");
        beta = trusting(before, "beta");
        gamma = trusting(today, "gamma");
        for (Agent agent : List.of(alpha, beta, gamma)) {
            agent.awaitReady();
        }
    }

    private static Agent trusting(Site site, String name) throws IOException {
        Agent agent = site.add(TestAgents.agent(name));
        releases.trust(agent.base());
        return agent.start();
    }

    @Test
    @Order(1)
    void aLeaderOfThisReleaseLinksAFollowerOfThePreviousOne() throws Exception {
        String brought = upload(beta, "of-beta.bin", MIB);

        Site.link(beta, Site.token(gamma), TIMEOUT);
        String given = upload(gamma, "of-gamma.bin", 20 * MIB);
        gamma.rest().post("/updates/freeze", Map.of("reason", "Audit week"));

        assertAllHave(List.of(beta, gamma), brought, given);
        Site.await("beta shows the freeze", TIMEOUT, () -> frozen(beta).equals("Audit week"));
        assertThat(slice(beta)).isEqualTo(slice(gamma));
    }

    @Test
    @Order(2)
    void thisLeaderUnlinksTheFollowerAndStopsLeading() throws Exception {
        gamma.rest().delete("/updates/freeze");
        Site.await(
                "beta shows that the freeze is lifted",
                TIMEOUT,
                () -> frozen(beta).isEmpty());

        gamma.rest().delete("/hosts/" + Site.row(gamma, "beta").path("id").asString());

        for (Agent agent : List.of(beta, gamma)) {
            Site.awaitHosts(agent, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
            Site.await(
                    "its content is in the catalog again",
                    TIMEOUT,
                    () -> names(agent).stream().sorted().toList().equals(List.of("of-beta.bin", "of-gamma.bin")));
        }
        gamma.rest().delete("/leader");
    }

    @Test
    @Order(3)
    void aLeaderOfThePreviousReleaseLinksAFollowerOfThisRelease() throws Exception {
        Site.link(gamma, Site.token(alpha), TIMEOUT);
        Site.link(beta, Site.token(alpha), TIMEOUT);
        String given = upload(alpha, "of-alpha.bin", 20 * MIB);

        assertAllHave(all(), given);
        for (Agent agent : all()) {
            assertThat(names(agent)).contains("of-beta.bin", "of-gamma.bin");
            assertThat(slice(agent)).isEqualTo(slice(alpha));
        }
    }

    @Test
    @Order(4)
    void aLeaderOfThePreviousReleaseUpdatesAModuleOnBothReleases() throws Exception {
        Rollouts rollouts = new Rollouts(alpha, ROLLOUT);
        String id = rollouts.start(rollouts.upload(releases.next(MODULE, NEXT, 1)));
        Site.await(
                "the canary is done",
                TIMEOUT,
                () -> lane(0).path("state").asString().equals("done"));

        rollouts.pause(id);

        String canary = lane(0).path("name").asString();
        assertThat(canary).isEqualTo("beta");
        assertThat(Rollouts.versions(beta, BUNDLE)).containsExactly(NEXT);
        assertThat(Rollouts.versions(alpha, BUNDLE)).doesNotContain(NEXT).hasSize(1);
        assertAllHave(all(), upload(alpha, "in-between.bin", 40 * MIB));

        alpha.rest().post("/updates/" + id + "/resume", Map.of());

        Rollouts.done(rollouts.ended(id));
        for (Agent agent : all()) {
            assertThat(Rollouts.versions(agent, BUNDLE)).containsExactly(NEXT);
        }
        assertAllHave(all(), upload(alpha, "afterwards.bin", MIB));
    }

    @Test
    @Order(5)
    void aHostOfThisReleaseTakesOver() throws Exception {
        takeOver(gamma, alpha, beta);
    }

    @Test
    @Order(6)
    void aHostOfThePreviousReleaseTakesOver() throws Exception {
        takeOver(beta, gamma, alpha);
    }

    @Test
    @Order(7)
    void bothReleasesFormOneControlPlane() throws Exception {
        ClusterCalls.create(beta, "", all(), List.of());
        for (Agent agent : all()) {
            Site.await(agent.name() + " leads", TIMEOUT, () -> ClusterCalls.hasToken(agent));
            assertAllHave(all(), upload(agent, "brought-to-" + agent.name() + ".bin", MIB));
        }

        alpha.kill();
        String digestWithoutAlpha = upload(gamma, "without-alpha.bin", MIB);
        alpha.start().awaitReady();

        assertAllHave(all(), digestWithoutAlpha);
        beta.rest().delete("/cluster");
        for (Agent agent : all()) {
            ClusterCalls.awaitDeleted(agent);
            ClusterCalls.awaitReady(beta, agent);
            ClusterCalls.awaitReady(agent, agent);
        }
    }

    @Test
    @Order(8)
    void aFollowerOfThisReleaseUnlinksItself() throws Exception {
        gamma.rest().delete("/link");

        Site.awaitHosts(gamma, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        Site.awaitHosts(beta, 2, Site::synced, "two Synced hosts", TIMEOUT);
        assertThat(Rollouts.versions(gamma, BUNDLE)).containsExactly(NEXT);
    }

    /**
     * Kills the leader and makes the successor take over. The third host must follow the successor, and so must the old
     * leader when it returns.
     */
    private static void takeOver(Agent successor, Agent leader, Agent other) throws Exception {
        JsonNode wanted = successor.rest().get("/updates").path("wanted");
        JsonNode history = successor.rest().get("/updates").path("history");
        assertThat(history).isNotEmpty();
        leader.kill();
        Site.await(
                successor.name() + " may take over",
                LOST,
                () -> successor.rest().get("/leader").path("cannotTakeOver").isNull());

        successor.rest().post("/leader/takeover", Map.of());

        Site.await("the other follows", LOST, () -> leads(other, successor));
        leader.start().awaitReady();
        Site.await("the old leader follows", LOST, () -> leads(leader, successor));
        assertAllHave(all(), upload(successor, "led-by-" + successor.name() + ".bin", MIB));
        for (Agent agent : all()) {
            assertThat(agent.rest().get("/updates").path("wanted")).isEqualTo(wanted);
            assertThat(agent.rest().get("/updates").path("history")).isEqualTo(history);
            assertThat(Rollouts.versions(agent, BUNDLE)).containsExactly(NEXT);
            assertThat(agent.rest().get("/group/aside").path("items")).isEmpty();
        }
    }

    private static List<Agent> all() {
        return List.of(alpha, beta, gamma);
    }

    private static boolean leads(Agent reader, Agent leader) throws IOException {
        return Site.row(reader, leader.name()).path("leader").asBoolean();
    }

    private static JsonNode lane(int place) throws IOException {
        return alpha.rest().get("/updates/rollout").path("lanes").path(place);
    }

    private static String frozen(Agent agent) throws IOException {
        return agent.rest().get("/updates").path("frozen").path("reason").asString();
    }

    /** The host's copy of the update module's replicated state. */
    private static JsonNode slice(Agent agent) throws IOException {
        return agent.rest().get("/diagnostics/state").path("slices").path("releases");
    }

    private static List<String> names(Agent agent) throws IOException {
        return agent.rest().get("/content").path("items").findValuesAsString("name");
    }

    private static String upload(Agent agent, String name, int size) throws IOException {
        Path file = RandomFile.write(files.resolve(name), size, new Random(name.hashCode()));
        String digest = agent.rest().upload(file, name).path("digest").asString();
        assertThat(digest).isEqualTo(Site.sha256(Files.newInputStream(file)));
        return digest;
    }

    /**
     * Asserts that the group consists of exactly these hosts, and that they are Synced in every table and serve the
     * same content.
     */
    private static void assertAllHave(List<Agent> agents, String... digests) throws IOException {
        for (Agent agent : agents) {
            for (String digest : digests) {
                Site.await(
                        digest + " on " + agent.name(),
                        TIMEOUT,
                        () -> agent.rest()
                                .get("/content")
                                .findValuesAsString("digest")
                                .contains(digest));
            }
            Site.awaitHosts(agent, agents.size(), Site::synced, "Synced hosts", TIMEOUT);
            for (String digest : digests) {
                assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
            }
        }
    }
}
