package org.bowline.itests.previous;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.TestAgents;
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

/**
 * Updates a cluster from the previous release to the current agent, including the API and the group module, and then
 * rolls it back. The previous release performs the update, and its launcher starts the new agent. Each version must be
 * able to read the other's data.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WholeAgentIT {
    private static final Path PREVIOUS = Path.of(System.getProperty("bowline.previous"));
    private static final Duration ROLLOUT = Duration.ofMinutes(10);
    private static final String API = "org.bowline.api";
    private static final String NEXT = "0.1.901";
    private static final String SETTING = "/config/bowline.ntp";

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent alpha;
    private static Agent beta;
    private static String before;

    @BeforeAll
    static void aClusterWithContentAndSettings() throws Exception {
        site = new ReleaseSite(PREVIOUS, TestAgents.fresh("whole"), files);
        alpha = site.start(TestAgents.agent("alpha"));
        beta = site.start(TestAgents.agent("beta"));
        site.awaitReady();
        site.linkAll();
        before = Rollouts.versions(alpha, API).get(0);
        site.uploadReachesAll("by-the-old-one.bin");
        alpha.rest().change(SETTING, "*", Map.of("values", Map.of("servers", "192.0.2.7")));
        ClusterCalls.create(alpha, "", List.of(alpha), List.of(beta));
    }

    @Test
    @Order(1)
    void allHostsAreUpdatedAndKeepTheirData() throws Exception {
        AgentCopy next = AgentCopy.of(TestAgents.home(), files.resolve("bowline-agent-" + NEXT), NEXT);

        new Rollouts(alpha, ROLLOUT).all(site.releases().agent(next, NEXT, 1));

        requireAll(NEXT);
        site.uploadReachesAll("by-the-new-one.bin");
    }

    @Test
    @Order(2)
    void aRollbackKeepsNewerData() throws Exception {
        Rollouts rollouts = new Rollouts(alpha, ROLLOUT);

        Rollouts.done(rollouts.ended(rollouts.rollBack()));

        requireAll(before);
        site.uploadReachesAll("by-the-old-one-again.bin");
        assertThat(names(beta)).contains("by-the-new-one.bin");
    }

    private static void requireAll(String version) throws IOException {
        for (Agent agent : site.group()) {
            agent.awaitReady();
            assertThat(Rollouts.versions(agent, API)).containsExactly(version);
            ClusterCalls.awaitRunning(agent, 2);
            assertThat(names(agent)).contains("by-the-old-one.bin");
            assertThat(agent.rest().get(SETTING).toString()).contains("192.0.2.7");
        }
    }

    private static List<String> names(Agent agent) throws IOException {
        return agent.rest().get("/content").path("items").findValuesAsString("name");
    }
}
