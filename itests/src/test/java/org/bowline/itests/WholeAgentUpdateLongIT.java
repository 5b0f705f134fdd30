package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.Fault;
import org.bowline.itests.release.ReleaseSite;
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

/** Rolls out releases of the whole agent, which also replace the API and the group module. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WholeAgentUpdateLongIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofMinutes(8);
    private static final String CONTENT = "org.bowline.content";
    private static final List<String> COLD = List.of("org.bowline.api", "org.bowline.group");

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Releases releases;
    private static Rollouts rollouts;
    private static String next;

    @BeforeAll
    static void threeHostsThatTrustAPublisher() throws Exception {
        site = TestAgents.releaseSite("cold", files, "alpha", "beta", "gamma");
        releases = site.releases();
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
        rollouts = new Rollouts(a, ROLLOUT);
    }

    @Test
    @Order(1)
    void theWholeAgentIsUpdatedOnAllHostsWhileContentSyncs() throws Exception {
        rollouts.all(releases.next("bowline-content", "0.1.1", 1));
        Path large = site.random("large.bin", 160 << 20);
        next = rollouts.upload(releases.agent(copy("0.2.0"), "0.2.0", 2));
        JsonNode plan = a.rest().post("/updates?dryRun=true", Map.of("release", next));
        String digest = a.rest().upload(large, "large.bin").path("digest").asString();

        JsonNode rollout = Rollouts.done(rollouts.ended(rollouts.start(next)));

        assertThat(plan.findValuesAsString("what")).contains("cold");
        assertThat(plan.findValuesAsString("subject")).contains("bowline-agent");
        assertThat(rollout.path("lanes")).hasSize(3);
        assertThat(rollout.path("lanes").path(2).path("name").asString()).isEqualTo("alpha");
        everywhere("0.2.0");
        versions(CONTENT, "0.2.0");
        for (Agent agent : site.group()) {
            Site.awaitHosts(agent, 3, Site::synced, "Synced hosts", TIMEOUT);
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
            assertThat(product(agent)).containsOnly("0.2.0");
        }
    }

    @Test
    @Order(2)
    void aRollbackRestoresTheOldAgentWithItsUpdatedModules() throws Exception {
        Rollouts.done(rollouts.ended(rollouts.rollBack()));

        everywhere(TestAgents.product());
        versions(CONTENT, "0.1.1");
        site.uploadReachesAll("after-the-way-back.bin");
    }

    @Test
    @Order(3)
    void theSameReleaseIsInstalledAgainAndSurvivesAPowerCut() throws Exception {
        Rollouts.done(rollouts.ended(rollouts.start(next)));
        everywhere("0.2.0");

        b.kill();
        b.start().awaitReady();

        everywhere("0.2.0");
        site.uploadReachesAll("after-a-power-cut.bin");
    }

    @Test
    @Order(4)
    void aFaultyAgentIsRolledBackOnTheFirstHost() throws Exception {
        AgentCopy throwing = copy("0.3.0").bad("bowline-group", Fault.THROWS);
        assertThat(rollbackReason(releases.agent(throwing, "0.3.0", 3)))
                .contains("org.bowline.group")
                .contains("this release is bad on purpose");

        AgentCopy dying = copy("0.3.1").withoutMain();
        assertThat(rollbackReason(releases.agent(dying, "0.3.1", 4))).contains("exited 2 times");

        AgentCopy hanging = copy("0.3.2").bad("bowline-group", Fault.HANGS);
        assertThat(rollbackReason(releases.agent(hanging, "0.3.2", 5))).contains(" s");
    }

    @Test
    @Order(5)
    void aModuleOfAnUpdatedAgentIsUpdated() throws Exception {
        rollouts.all(releases.next("bowline-pairing", "0.2.1", 6));

        versions("org.bowline.pairing", "0.2.1");
        everywhere("0.2.0");
    }

    @Test
    @Order(6)
    void aHostThatLinksLateUpdatesItself() throws Exception {
        Agent d = site.start(TestAgents.agent("delta")).awaitReady();
        site.link(d);

        Site.await(
                "delta runs the group's agent and module updates",
                ROLLOUT,
                () -> answers(d, COLD.get(0)).equals(List.of("0.2.0"))
                        && answers(d, "org.bowline.pairing").equals(List.of("0.2.1")));
        for (Agent agent : site.group()) {
            Site.awaitHosts(agent, 4, Site::synced, "Synced hosts", TIMEOUT);
        }
    }

    @Test
    @Order(7)
    void unusedInstallationDirectoriesAreDeleted() throws Exception {
        for (Agent agent : List.of(a, b, c)) {
            Site.await( // deleted once the last module update can no longer be rolled back
                    "only the current installation directory remains on " + agent.name(),
                    ROLLOUT,
                    () -> homes(agent).equals(List.of("0.2.0")));
        }
    }

    @Test
    @Order(8)
    void aControlPlaneOfThreeIsUpdatedAndKeepsItsRoles() throws Exception {
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());

        rollouts.all(releases.agent(copy("0.4.0"), "0.4.0", 7));

        everywhere("0.4.0");
        ClusterCalls.awaitRunning(a, 3);
        assertThat(ClusterCalls.leaders(site.group().get(3))).containsExactly("alpha", "beta", "gamma");
        site.uploadReachesAll("decided-by-three.bin");
    }

    private static List<String> homes(Agent agent) throws IOException {
        try (var homes = Files.list(agent.base().resolve("data/releases"))) {
            return homes.filter(Files::isDirectory)
                    .map(home -> home.getFileName().toString())
                    .toList();
        }
    }

    private static AgentCopy copy(String version) throws IOException {
        Path home = files.resolve("homes").resolve("bowline-agent-" + version);
        return AgentCopy.of(TestAgents.home(), home, version);
    }

    /** Rolls out a faulty release, and returns the reason for its rollback. */
    private static String rollbackReason(Path release) throws IOException {
        JsonNode rollout = rollouts.ended(rollouts.start(rollouts.upload(release)));

        assertThat(rollout.path("state").asString()).isEqualTo("ended");
        assertThat(rollout.path("lanes").path(0).path("state").asString()).isEqualTo("returned");
        for (int other = 1; other < rollout.path("lanes").size(); other++) {
            assertThat(rollout.path("lanes").path(other).path("state").asString())
                    .isEqualTo("waiting");
        }
        everywhere("0.2.0");
        site.uploadReachesAll("after-" + release.getFileName() + ".bin");
        return rollout.path("reason").asString();
    }

    private static void everywhere(String version) throws IOException {
        for (String bundle : COLD) {
            versions(bundle, version);
        }
    }

    private static void versions(String bundle, String version) throws IOException {
        assertThat(site.versionMismatch(bundle, version)).isEmpty();
    }

    /** Returns the versions of an OSGi bundle, or an empty list while the agent is restarting. */
    private static List<String> answers(Agent agent, String bundle) {
        try {
            return Rollouts.versions(agent, bundle);
        } catch (IOException e) {
            return List.of(); // not listening yet
        }
    }

    /** Returns the agent version of each host, as reported by the given agent. */
    private static List<String> product(Agent agent) throws IOException {
        return agent.rest().get("/updates").path("hosts").findValuesAsString("product");
    }
}
