package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.ReleaseSite;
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
 * Updates two hosts to a new agent version and rolls them back, with power cuts along the way. The profiles
 * {@code long} and {@code previous} cover more variants. The tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AgentUpdateSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final String API = "org.bowline.api";
    private static final String MODULE = "org.bowline.content";
    private static final String NEXT_MODULE = "0.1.901";
    private static final String NEXT_AGENT = "90.0.0";
    private static final String SETTING = "/config/bowline.ntp";

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent leader;
    private static Agent canary;
    private static Rollouts rollouts;
    private static String rollout;

    @BeforeAll
    static void twoLinkedHosts() throws Exception {
        site = TestAgents.releaseSite("agent-update", files);
        site.beforeFirstStart(agent -> agent.withJvmOption(TestAgents.FAST_CIPHERS));
        leader = site.add(TestAgents.agent("alpha")).withShippedTimer("watch").start();
        canary = site.start(TestAgents.agent("beta"));
        site.awaitReady();
        site.linkAll();
        rollouts = new Rollouts(leader, TIMEOUT.multipliedBy(2));
    }

    @Test
    @Order(1)
    void aRolloutOfAModuleCompletesThoughBothHostsLosePower() throws Exception {
        String onCanary = UpdateStep.order(canary);
        String onLeader = UpdateStep.order(leader);
        String id = rollouts.start(rollouts.upload(site.releases().next("bowline-content", NEXT_MODULE, 1)));

        UpdateStep.INSTALLING.kill(canary, onCanary);
        canary.start();
        UpdateStep.GATE.kill(leader, onLeader);
        leader.start();

        site.awaitReady();
        Rollouts.done(rollouts.ended(id));
        assertThat(site.versionMismatch(MODULE, NEXT_MODULE)).isEmpty();
    }

    @Test
    @Order(2)
    void theTrialOfANewAgentContinuesAfterAPowerCut() throws Exception {
        rollout = rollouts.start(rollouts.upload(site.releases().agent(copy(NEXT_AGENT), NEXT_AGENT, 2)));
        Site.await("beta starts the trial", TIMEOUT, () -> Files.exists(releaseFile(canary, "trial")));

        canary.cutPower();
        rollouts.pause(rollout); // keeps alpha on the old agent for the next test
        canary.start().awaitReady();

        Site.await("beta keeps the new agent", TIMEOUT, () -> Files.exists(releaseFile(canary, "kept")));
        assertThat(Rollouts.versions(canary, API)).containsExactly(NEXT_AGENT);
    }

    @Test
    @Order(3)
    void hostsOfTwoReleasesShareContentAndSettings() throws Exception {
        leader.rest().change(SETTING, "*", Map.of("values", Map.of("servers", "192.0.2.7")));
        site.uploadReachesAll("between.bin");

        Site.await("beta has the setting", TIMEOUT, () -> hasTheSetting(canary));
        for (Agent agent : site.group()) {
            Site.await(
                    agent.name() + " shows both versions",
                    TIMEOUT,
                    () -> agent.rest()
                            .get("/updates")
                            .path("hosts")
                            .findValuesAsString("product")
                            .containsAll(List.of(TestAgents.product(), NEXT_AGENT)));
        }
    }

    @Test
    @Order(4)
    void theLeaderUpdatesLastAndKeepsTheNewAgentAfterAMinute() throws Exception {
        leader.rest().post("/updates/" + rollout + "/resume", Map.of());

        Rollouts.done(rollouts.ended(rollout));
        assertThat(site.versionMismatch(API, NEXT_AGENT)).isEmpty();
        Site.await("alpha keeps the new agent", TIMEOUT, () -> Files.exists(releaseFile(leader, "kept")));
        assertThat(Duration.between(
                        Files.getLastModifiedTime(releaseFile(leader, "trial")).toInstant(),
                        Files.getLastModifiedTime(releaseFile(leader, "kept")).toInstant()))
                .isGreaterThan(Duration.ofMinutes(1));
    }

    @Test
    @Order(5)
    void aRollbackRestoresTheOldAgentWithItsModuleAndKeepsNewerData() throws Exception {
        Shell.Outcome waited = Shell.run(leader, "", "update:rollback", "-y");

        assertThat(waited.exitCode()).as(waited.errors()).isZero();
        assertThat(waited.errors()).contains("The agent is restarting");
        site.awaitReady();
        assertThat(site.versionMismatch(API, TestAgents.product())).isEmpty();
        assertThat(site.versionMismatch(MODULE, NEXT_MODULE)).isEmpty();
        for (Agent agent : site.group()) {
            assertThat(agent.rest().get("/content").findValuesAsString("name")).contains("between.bin");
            assertThat(hasTheSetting(agent)).isTrue();
        }
    }

    @Test
    @Order(6)
    void anAgentThatCannotStartIsRolledBackOnTheFirstHost() throws Exception {
        Path broken = site.releases().agent(copy("91.0.0").withoutMain(), "91.0.0", 3);

        JsonNode ended = rollouts.ended(rollouts.start(rollouts.upload(broken)));

        assertThat(ended.path("lanes").findValuesAsString("state")).containsExactly("returned", "waiting");
        canary.awaitReady();
        assertThat(site.versionMismatch(API, TestAgents.product())).isEmpty();
        site.uploadReachesAll("afterwards.bin");
    }

    private static boolean hasTheSetting(Agent agent) throws IOException {
        return agent.rest().get(SETTING).path("values").toString().contains("192.0.2.7");
    }

    private static AgentCopy copy(String version) throws IOException {
        return AgentCopy.of(TestAgents.home(), files.resolve("bowline-agent-" + version), version);
    }

    /** A marker file that the agent and the launcher use to agree on the release; see {@code bin/bowline-agent}. */
    private static Path releaseFile(Agent agent, String name) {
        return agent.base().resolve("data/releases").resolve(name);
    }
}
