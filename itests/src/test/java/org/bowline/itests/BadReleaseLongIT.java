package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

/**
 * Rolls out a release with each kind of fault. The canary must roll back automatically, no other host may install the
 * release, all hosts must show the reason, and the group must keep working during and after the rollout.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadReleaseLongIT {
    private static final Duration ROLLOUT = Duration.ofSeconds(180);
    private static final String CONTENT = "bowline-content";
    private static final String TRANSPORT = TestAgents.transportFeature();

    /** The version that the group rolls back to. It deliberately differs from the originally installed version. */
    private static final String GOOD = "0.1.1";

    @TempDir
    private static Path files;

    private static Releases releases;

    @AutoClose
    private static ReleaseSite site;

    private static Rollouts rollouts;
    private static Agent canary;
    private static Agent other;
    private static Agent stranger;

    @BeforeAll
    static void aGroupThatWasUpdatedBefore() throws Exception {
        site = TestAgents.releaseSite("fault", files, "alpha", "beta", "gamma");
        releases = site.releases();
        canary = site.agent("beta");
        other = site.agent("gamma");
        stranger = site.start(TestAgents.agent("delta")).awaitReady();
        rollouts = new Rollouts(site.leader(), ROLLOUT);
        rollouts.all(releases.next(CONTENT, GOOD, 1));
    }

    @Test
    @Order(1)
    void aBundleThatDoesNotResolve() throws Exception {
        assertRolledBack(CONTENT, Fault.DOES_NOT_RESOLVE, 2, "org.bowline.nowhere");
    }

    @Test
    @Order(2)
    void aComponentThatThrowsWhenItIsActivated() throws Exception {
        assertRolledBack("bowline-pairing", Fault.THROWS, 3, "bad on purpose");
    }

    @Test
    @Order(3)
    void aBundleThatStopsAfterTwentySeconds() throws Exception {
        assertRolledBack(TRANSPORT, Fault.DIES, 4, TestAgents.transportBundle() + " 0.1.4 is not started");
    }

    @Test
    @Order(4)
    void aComponentThatHangsWhenItIsActivated() throws Exception {
        assertRolledBack(TRANSPORT, Fault.HANGS, 5, "stuck while starting or stopping");
    }

    /** Hosts that prefer SSH also offer TLS, and fall back to it. */
    @Test
    @Order(5)
    void aTransportThatCannotConnect() throws Exception {
        assumeThat(TestAgents.transport()).isEqualTo("tls");
        assertRolledBack(TRANSPORT, Fault.BREAKS_TRANSPORT, 6, "previously reachable hosts");
    }

    /** Together, the two modules need longer than the 30 s after which a module counts as stuck. */
    @Test
    @Order(6)
    void modulesThatStartSlowlyAreKept() throws Exception {
        Path slow = releases.slow(List.of("bowline-time", "bowline-power"), "0.1.7", 7, Duration.ofSeconds(17));

        new Rollouts(site.leader(), ROLLOUT.multipliedBy(2)).all(slow);

        ReleaseSite.awaitVersion(canary, "org.bowline.power", "0.1.7", ROLLOUT);
    }

    private static void assertRolledBack(String feature, Fault fault, int number, String reason) throws IOException {
        Path bad = releases.bad(feature, "0.1." + number, number, fault, Duration.ofSeconds(20));
        ClusterCalls.awaitReady(site.leader(), canary); // otherwise another host becomes the canary
        String id = rollouts.start(rollouts.upload(bad));
        site.uploadReaches(other, "during-rollout-" + fault);

        JsonNode rollout = rollouts.ended(id);

        assertThat(rollout.path("state").asString()).as("%s", rollout).isEqualTo("ended");
        assertThat(rollout.path("reason").asString())
                .startsWith("beta rolled back: ")
                .contains(reason);
        assertThat(rollout.path("lanes").findValuesAsString("name")).containsExactly("beta", "gamma", "alpha");
        assertThat(rollout.path("lanes").findValuesAsString("state")).containsExactly("returned", "waiting", "waiting");
        assertThat(rollout.path("lanes").path(0).path("reason").asString()).contains(reason);
        JsonNode shown = rollout.path("reason");
        Site.await("another host shows the reason", Site.TIMEOUT, () -> elsewhere("/rollout/reason", shown));
        Site.await("the history shows the reason", Site.TIMEOUT, () -> elsewhere("/history/0/outcome", shown));
        assertGroupUnchanged();
        assertGroupWorks("after-" + fault);
    }

    private static boolean elsewhere(String pointer, JsonNode text) throws IOException {
        return other.rest().get("/updates").at(pointer).equals(text);
    }

    private static void assertGroupUnchanged() throws IOException {
        assertThat(site.versionMismatch("org.bowline.content", GOOD)).isEmpty();
        for (String bundle : new String[] {"org.bowline.pairing", TestAgents.transportBundle()}) {
            assertThat(site.versionMismatch(bundle, TestAgents.product())).isEmpty();
        }
    }

    private static void assertGroupWorks(String name) throws IOException {
        site.uploadReachesAll(name);
        site.link(stranger);
        site.awaitSynced(canary);
        site.unlink(stranger);
    }
}
