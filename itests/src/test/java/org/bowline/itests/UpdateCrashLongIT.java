package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.bowline.itests.release.Fault;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Simulates power cuts and lost disks during a rollout. Afterwards every host must be linked, Synced and on the group's
 * desired release. By default only the most important cases run. {@code -Dcrash.all=true} and {@code -Dcrash.seed=…}
 * run every step on every host in random order, which takes about half an hour.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpdateCrashLongIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofSeconds(240);
    private static final String CONTENT = "bowline-content";
    private static final String CONTENT_BUNDLE = "org.bowline.content";

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent leader;
    private static Agent canary;
    private static Agent second;
    private static Releases releases;
    private static Rollouts rollouts;
    private static int sequence = 1;
    private static String desiredVersion = "";

    @BeforeAll
    static void threeHosts() throws Exception {
        site = TestAgents.releaseSite("update-crash", files, "alpha", "beta", "gamma");
        releases = site.releases();
        leader = site.agent("alpha");
        canary = site.agent("beta");
        second = site.agent("gamma");
        rollouts = new Rollouts(leader, ROLLOUT);
    }

    @Test
    @Order(1)
    void theRolloutCompletesThoughEachHostIsKilledDuringItsUpdate() throws Exception {
        String first = UpdateStep.order(canary);
        String later = UpdateStep.order(second);
        String last = UpdateStep.order(leader);
        String id = order();

        dieAt(UpdateStep.INSTALLING, canary, first);
        dieAt(UpdateStep.GATE, second, later);
        dieAt(UpdateStep.INSTALLED, leader, last);

        requireDone(id);
    }

    @Test
    @Order(2)
    void theLeaderContinuesTheRolloutAfterAPowerCut() throws Exception {
        String before = UpdateStep.order(second);
        String id = order();
        Site.await("the second wave", ROLLOUT, () -> !UpdateStep.order(second).equals(before));

        leader.kill();
        leader.start().awaitReady();

        requireDone(id);
    }

    @Test
    @Order(3)
    void aHostThatWasOffAndLostFilesUpdatesItself() throws Exception {
        second.kill();
        String id = order();
        JsonNode rollout = Rollouts.done(rollouts.ended(id));
        assertThat(rollout.path("lanes").findValuesAsString("state")).containsExactly("done", "away", "done");
        lose(second, "data/update");
        canary.kill();
        lose(canary, "data/karaf");

        second.start();
        second.awaitReady();
        canary.start().awaitReady();

        requireAllOnTheRelease();
    }

    @Test
    @Order(4)
    void aHostWithoutItsDataIsUpdatedAfterItLinksAgain() throws Exception {
        String old = Site.row(leader, second.name()).path("id").asString();
        second.kill();
        lose(second, "data");
        Site.await("the lost host is forgotten", TIMEOUT, () -> forgotten(old));

        second.start().awaitReady();
        Site.link(second, Site.token(leader), TIMEOUT);

        requireAllOnTheRelease();
    }

    @TestFactory
    @Order(5)
    Stream<DynamicTest> atEveryStepOnEveryHost() {
        if (!Boolean.getBoolean("crash.all")) {
            return Stream.empty();
        }
        long seed = Long.getLong("crash.seed", System.nanoTime());
        System.out.println("crash.seed=" + seed);
        List<DynamicTest> tests = new ArrayList<>();
        for (Agent victim : site.agents()) {
            for (UpdateStep step : UpdateStep.values()) {
                boolean bad = step == UpdateStep.RETURNING; // only the canary reaches this step
                if (!bad || victim == canary) {
                    tests.add(DynamicTest.dynamicTest(
                            victim.name() + " dies at " + step, () -> crash(step, victim, bad)));
                }
            }
        }
        Collections.shuffle(tests, new Random(seed));
        return tests.stream();
    }

    private static void crash(UpdateStep step, Agent victim, boolean bad) throws Exception {
        String before = UpdateStep.order(victim);
        String id = bad ? startFaultyRollout() : order();
        dieAt(step, victim, before);
        if (bad) {
            assertThat(rollouts.ended(id).path("state").asString()).isEqualTo("ended");
            requireAllOnTheRelease();
        } else {
            requireDone(id);
        }
    }

    /** Starts the rollout of the next release of one module, and returns the rollout ID. */
    private static String order() throws IOException {
        sequence++;
        desiredVersion = "0.1." + sequence;
        return order(releases.next(CONTENT, desiredVersion, sequence));
    }

    /** Uses a release that throws on activation, so the group's desired release does not change. */
    private static String startFaultyRollout() throws IOException {
        sequence++;
        String version = "0.1." + sequence;
        return order(releases.bad(CONTENT, version, sequence, Fault.THROWS, Duration.ZERO));
    }

    private static String order(Path release) throws IOException {
        String digest = rollouts.upload(release);
        for (Agent agent : site.agents()) {
            if (agent.alive()) {
                awaitVerified(agent, digest);
            }
        }
        return rollouts.start(digest);
    }

    /**
     * Waits until the release has been verified. Otherwise verification could still be running when the rollout is
     * requested.
     */
    private static void awaitVerified(Agent agent, String release) throws IOException {
        Site.await(agent.name() + " has verified the release", TIMEOUT, () -> {
            for (JsonNode one : agent.rest().get("/updates").path("releases")) {
                if (one.path("digest").asString().equals(release)) {
                    return !one.path("version").asString().isEmpty();
                }
            }
            return false;
        });
    }

    private static void dieAt(UpdateStep step, Agent victim, String before) throws IOException {
        String phase = step.kill(victim, before);
        System.out.println(victim.name() + " died at " + step + ", phase on its disk: " + phase);
        assertThat(phase).isNotEqualTo("watched");
        victim.start().awaitReady();
    }

    private static void requireDone(String id) throws IOException {
        Rollouts.done(rollouts.ended(id));
        requireAllOnTheRelease();
    }

    /** All hosts must be linked and Synced, and run the same OSGi bundles without duplicates. */
    private static void requireAllOnTheRelease() throws IOException {
        for (Agent agent : site.agents()) {
            Site.await(
                    CONTENT_BUNDLE + " " + desiredVersion + " on " + agent.name(),
                    ROLLOUT,
                    () -> versions(agent).equals(List.of(desiredVersion)));
            Site.awaitHosts(agent, 3, Site::synced, "three Synced hosts", ROLLOUT);
        }
        Site.await("all hosts are up to date", TIMEOUT, UpdateCrashLongIT::allUpToDate);
        List<String> bundles = Rollouts.bundles(leader);
        List<String> modules = bundles.stream()
                .filter(bundle -> bundle.startsWith("org.bowline."))
                .toList();
        assertThat(modules).hasSizeGreaterThan(10).allMatch(module -> module.endsWith(" active"));
        assertThat(modules.stream().map(module -> module.replaceFirst(" .*", "")))
                .as("no duplicate OSGi bundles")
                .doesNotHaveDuplicates();
        assertThat(Rollouts.bundles(canary)).isEqualTo(bundles);
        assertThat(Rollouts.bundles(second)).isEqualTo(bundles);
    }

    private static List<String> versions(Agent agent) throws IOException {
        return Rollouts.versions(agent, CONTENT_BUNDLE);
    }

    private static boolean allUpToDate() throws IOException {
        JsonNode hosts = leader.rest().get("/updates").path("hosts");
        boolean all = hosts.size() == 3;
        for (JsonNode host : hosts) {
            all &= host.path("upToDate").asBoolean();
        }
        return all;
    }

    /** Only an unreachable host can be forgotten. */
    private static boolean forgotten(String host) throws IOException {
        Rest.Response response =
                leader.rest().send("DELETE", "/hosts/" + host + "?forget=true", BodyPublishers.noBody());
        return response.status() < 400;
    }

    private static void lose(Agent agent, String folder) throws IOException {
        Path lost = agent.base().resolve(folder.replace('/', '-') + ".lost");
        Files.move(agent.base().resolve(folder), lost);
    }
}
