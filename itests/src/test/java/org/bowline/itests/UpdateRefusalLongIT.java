package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * A host installs a release only if it is signed by a trusted publisher and an admin has requested the rollout. Each
 * refusal must have a code, a cause and a fix. The tests run in order on one group; {@code gamma} initially has no
 * publisher key.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpdateRefusalLongIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofSeconds(120);
    private static final String CONTENT = "bowline-content";
    private static final String CONTENT_BUNDLE = "org.bowline.content";

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent c;
    private static Releases releases;
    private static Releases strangers;
    private static Rollouts rollouts;
    private static String product;
    private static String published; // signed and synced, but rolled out only in a later test

    @BeforeAll
    static void startThreeHostsOfWhichTwoTrustAPublisher() throws Exception {
        releases = new Releases(TestAgents.home(), files.resolve("releases"));
        strangers = new Releases(TestAgents.home(), files.resolve("strangers"));
        site = TestAgents.site("update-refusal");
        a = site.add(TestAgents.agent("alpha"));
        Agent b = site.add(TestAgents.agent("beta"));
        c = site.add(TestAgents.agent("gamma"));
        releases.trust(a.base());
        releases.trust(b.base());
        for (Agent agent : site.agents()) {
            agent.start().awaitReady();
        }
        Site.link(b, Site.token(a), TIMEOUT);
        Site.link(c, Site.token(a), TIMEOUT);
        rollouts = new Rollouts(a, ROLLOUT);
        product = Rollouts.versions(a, CONTENT_BUNDLE).get(0);
    }

    @Test
    @Order(1)
    void invalidReleasesAreRefusedWithTheReason() throws Exception {
        Map<String, String> bad = new LinkedHashMap<>();
        put(bad, releases.unsigned(CONTENT, "0.1.71", 7), "release-unsigned");
        put(bad, strangers.next(CONTENT, "0.1.72", 7), "publisher-unknown");
        put(bad, releases.tampered(CONTENT, "0.1.73", 7), "release-tampered");
        put(
                bad,
                releases.mislabelled(
                        CONTENT,
                        "0.1.74",
                        7,
                        "\"symbolicName\":\"" + CONTENT_BUNDLE + "\"",
                        "\"symbolicName\":\"org.bowline.contend\""),
                "release-mismatch");
        put(
                bad,
                releases.mislabelled(
                        CONTENT,
                        "0.1.75",
                        7,
                        "\"" + CONTENT_BUNDLE + "\",\"version\":\"0.1.75\"",
                        "\"" + CONTENT_BUNDLE + "\",\"version\":\"0.1.57\""),
                "release-mismatch");
        put(bad, Files.write(files.resolve("plain.bin"), new byte[2000]), "not-a-release");
        published = rollouts.upload(releases.next(CONTENT, "0.1.76", 7));
        awaitSynced();
        List<JsonNode> before = states();

        for (Map.Entry<String, String> each : bad.entrySet()) {
            assertRefused(a, each.getKey(), each.getValue());
        }
        assertRefused(site.agents().get(1), published, "use-the-leader");
        assertRefused(a, "sha256:" + "0".repeat(64), "content-unknown");

        assertThat(states()).isEqualTo(before);
        assertEverywhere(product);
    }

    @Test
    @Order(2)
    void aReleaseThatOnlyTheLeaderTrustsIsRefusedByTheFirstHost() throws Exception {
        strangers.trust(a.base(), "strangers");
        String strange = rollouts.upload(strangers.next(CONTENT, "0.1.77", 7));
        awaitSynced();

        JsonNode rollout = rollouts.ended(rollouts.start(strange));

        assertThat(rollout.path("state").asString()).isEqualTo("ended");
        assertThat(rollout.path("reason").asString())
                .startsWith("beta refused the release: Claims to be signed by the key ");
        assertThat(states(rollout)).containsExactly("beta refused", "gamma waiting", "alpha waiting");
        assertEverywhere(product);
        Files.delete(a.base().resolve("etc/publishers/strangers.pem"));
    }

    @Test
    @Order(3)
    void aHostWithoutThePublishersKeyRefusesTheRelease() throws Exception {
        ClusterCalls.awaitReady(a, site.agents().get(1)); // otherwise another host becomes the canary
        JsonNode changes = plan(published).path("changes");
        JsonNode gamma = changes.path(changes.findValuesAsString("subject").indexOf("Wave 1"));
        assertThat(gamma.path("what").asString()).isEqualTo("gamma");
        assertThat(gamma.path("note").asString()).contains("will refuse");

        JsonNode rollout = rollouts.ended(rollouts.start(published));

        assertThat(rollout.path("state").asString()).isEqualTo("stopped");
        assertThat(rollout.path("reason").asString())
                .isEqualTo("gamma refused the release: No *.pem file in etc/publishers contains a key");
        assertThat(states(rollout)).containsExactly("beta done", "gamma refused", "alpha waiting");
        assertThat(Rollouts.versions(c, CONTENT_BUNDLE)).containsExactly(product);
        a.rest().upload(Files.write(files.resolve("after.bin"), new byte[1 << 20]), "after.bin");
        awaitSynced();

        releases.trust(c.base());
        a.rest().post("/updates/rollout/resume", Map.of());
        Rollouts.done(rollouts.ended(rollout.path("id").asString()));
        assertEverywhere("0.1.76");
    }

    @Test
    @Order(4)
    void anOlderSequenceIsRefused() throws Exception {
        String older = rollouts.upload(releases.next(CONTENT, "0.1.78", 6));
        awaitSynced();
        List<JsonNode> before = states();

        assertRefused(a, older, "release-older");

        assertThat(states()).isEqualTo(before);
        assertEverywhere("0.1.76");
    }

    @Test
    @Order(5)
    void aLeaderWithoutThePublishersKeyCannotStartARollout() throws Exception {
        String next = rollouts.upload(releases.next(CONTENT, "0.1.79", 8));
        awaitSynced();
        Path key = a.base().resolve("etc/publishers/tests.pem");
        Files.move(key, files.resolve("tests.pem"));
        List<JsonNode> before = states();

        assertRefused(a, next, "no-publisher-key");

        assertThat(a.rest().get("/updates").path("cannotOrder").toString()).contains("no-publisher-key");
        assertThat(states()).isEqualTo(before);
        assertEverywhere("0.1.76");
        Files.move(files.resolve("tests.pem"), key);
        assertThat(plan(next).path("refused").isEmpty()).isTrue();
    }

    private static void put(Map<String, String> bad, Path release, String reason) throws IOException {
        bad.put(rollouts.upload(release), reason);
    }

    /** Asserts that the refusal has the expected code, a cause and a fix. */
    private static void assertRefused(Agent on, String release, String reason) throws IOException {
        Rest.Response response = on.rest().send("POST", "/updates", Rest.json(Map.of("release", release)));
        assertThat(response.refusal()).as(response.body().toString()).isEqualTo(reason);
        assertThat(response.status()).isEqualTo(response.body().path("status").asInt());
        for (String field : List.of("title", "detail", "fix")) {
            assertThat(response.body().path(field).asString())
                    .as(field + " of " + reason)
                    .isNotBlank();
        }
    }

    private static JsonNode plan(String release) throws IOException {
        return a.rest().post("/updates?dryRun=true", Map.of("release", release));
    }

    private static List<String> states(JsonNode rollout) {
        List<String> states = new ArrayList<>();
        for (JsonNode lane : rollout.path("lanes")) {
            states.add(lane.path("name").asString() + " " + lane.path("state").asString());
        }
        return states;
    }

    /** The replicated state of each host. */
    private static List<JsonNode> states() throws IOException {
        List<JsonNode> states = new ArrayList<>();
        for (Agent agent : site.agents()) {
            states.add(Site.state(agent));
        }
        return states;
    }

    private static void awaitSynced() throws IOException {
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 3, Site::synced, "Synced hosts", TIMEOUT);
        }
    }

    private static void assertEverywhere(String version) throws IOException {
        for (Agent agent : site.agents()) {
            assertThat(Rollouts.versions(agent, CONTENT_BUNDLE))
                    .as(agent.name())
                    .containsExactly(version);
        }
    }
}
