package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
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
 * Uses shell commands to freeze, pause and resume rollouts in a group with three leaders. One leader is lost along the
 * way. The tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RolloutLongIT {
    private static final Duration ROLLOUT = Duration.ofMinutes(5);
    private static final Duration LONGER_THAN_THE_CANARY = Duration.ofSeconds(25);
    private static final String FEATURE = "bowline-pairing";
    private static final String BUNDLE = "org.bowline.pairing";

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Agent d;
    private static Releases releases;

    @BeforeAll
    static void startThreeLeadersAndAWorker() throws Exception {
        site = TestAgents.releaseSite("rollout", files, "alpha", "beta", "gamma", "delta");
        releases = site.releases();
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
        d = site.agent("delta");
        ClusterCalls.create(a, "", List.of(a, b, c), List.of(d));
        for (Agent leader : List.of(a, b, c)) {
            Site.await(leader.name() + " leads", Site.TIMEOUT, () -> ClusterCalls.hasToken(leader));
        }
    }

    @Test
    @Order(1)
    void aRolloutIsRefusedWhileUpdatesAreFrozen() throws Exception {
        upload("0.1.1", 1);
        done(b, "update:freeze shift change");
        Site.await("alpha shows the freeze", Site.TIMEOUT, () -> frozen(a));

        Shell.Outcome refused = run(a, "update:apply bowline 0.1.1 -y --no-wait");

        assertThat(refused.exitCode()).as("%s", refused).isNotZero();
        assertThat(refused.errors()).contains("Frozen by").contains("shift change");
        assertThat(a.rest().get("/updates").path("rollout").isNull()).isTrue();
        done(c, "update:freeze --off");
        Site.await("beta shows that the freeze is lifted", Site.TIMEOUT, () -> !frozen(b));
    }

    @Test
    @Order(2)
    void aPausedRolloutStopsAfterTheFirstHost() throws Exception {
        done(b, "update:apply bowline 0.1.1 -y --no-wait");
        Site.await("delta starts updating", ROLLOUT, () -> !state(c, "delta").matches("|waiting"));
        done(c, "update:pause");
        Site.await("delta is updated", ROLLOUT, () -> state(a, "delta").equals("done"));
        List<String> held = List.of("done", "waiting", "waiting", "waiting");
        await().atMost(ROLLOUT)
                .during(LONGER_THAN_THE_CANARY)
                .until(() -> states(a).equals(held));

        done(a, "update:resume");
        done(a, "update:status --wait 300");
        assertThat(site.versionMismatch(BUNDLE, "0.1.1")).isEmpty();
    }

    /** With one leader down, restarting a second one would cause a loss of quorum. */
    @Test
    @Order(3)
    void aRolloutContinuesWithoutItsLeaderAndPreservesTheQuorum() throws Exception {
        upload("0.1.2", 2);
        done(a, "update:apply bowline 0.1.2 -y --no-wait");
        Site.await(
                "delta is updated",
                ROLLOUT,
                () -> rollout(b).path("title").asString().equals("bowline 0.1.2")
                        && state(b, "delta").equals("done"));
        a.kill();

        Site.await("a leader is held back", ROLLOUT, () -> reasons(b).contains("quorum"));
        assertThat(states(b)).filteredOn("done"::equals).hasSize(1);
        done(c, "content:add " + site.random("concurrent.bin", 1000));
        a.start().awaitReady();

        done(b, "update:status --wait 300");
        assertThat(site.versionMismatch(BUNDLE, "0.1.2")).isEmpty();
    }

    @Test
    @Order(4)
    void aHostThatFailedIsUpdatedOnceItsFaultIsFixed() throws Exception {
        Path key = d.base().resolve("etc/publishers/tests.pem");
        Path aside = files.resolve("aside.pem");
        Files.move(key, aside);
        upload("0.1.3", 3);

        Shell.Outcome partly = run(a, "update:apply bowline 0.1.3 --max-failures 1 --wait 300 -y");

        assertThat(partly.exitCode()).as("%s", partly).isEqualTo(9);
        assertThat(partly.errors()).contains("delta refused");
        assertThat(Rollouts.versions(d, BUNDLE)).containsExactly("0.1.2");
        for (Agent leader : List.of(a, b, c)) {
            assertThat(Rollouts.versions(leader, BUNDLE)).containsExactly("0.1.3");
        }
        Files.move(aside, key);
        ReleaseSite.awaitVersion(d, BUNDLE, "0.1.3", ROLLOUT);
    }

    @Test
    @Order(5)
    void aCommandListsTheBundlesOfAnotherHost() throws Exception {
        Site.awaitHosts(a, 4, Site::synced, "Synced hosts", Site.TIMEOUT);
        String bundles = done(a, "diag:modules delta");

        assertThat(bundles.lines().filter(line -> line.contains(BUNDLE + " ")))
                .singleElement()
                .asString()
                .contains("0.1.3")
                .contains("active");
    }

    private static void upload(String version, long sequence) throws Exception {
        done(a, "content:add " + releases.next(FEATURE, version, sequence));
        for (Agent agent : site.group()) {
            site.awaitSynced(agent);
        }
    }

    /** Runs a command that must succeed, and returns its output. */
    private static String done(Agent agent, String command) throws Exception {
        Shell.Outcome outcome = run(agent, command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome).isZero();
        return outcome.output();
    }

    private static Shell.Outcome run(Agent agent, String command) throws Exception {
        return Shell.run(agent, "", command.split(" "));
    }

    private static boolean frozen(Agent seenBy) throws IOException {
        return !seenBy.rest().get("/updates").path("frozen").isNull();
    }

    private static JsonNode rollout(Agent seenBy) throws IOException {
        return seenBy.rest().get("/updates/rollout");
    }

    private static Stream<JsonNode> lanes(Agent seenBy) throws IOException {
        return StreamSupport.stream(rollout(seenBy).path("lanes").spliterator(), false);
    }

    private static List<String> states(Agent seenBy) throws IOException {
        return lanes(seenBy).map(lane -> lane.path("state").asString()).toList();
    }

    private static String state(Agent seenBy, String host) throws IOException {
        return lanes(seenBy)
                .filter(lane -> lane.path("name").asString().equals(host))
                .map(lane -> lane.path("state").asString())
                .findAny()
                .orElse("");
    }

    private static String reasons(Agent seenBy) throws IOException {
        return lanes(seenBy)
                .map(lane -> lane.path("reason").asString())
                .toList()
                .toString();
    }
}
