package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.base.json.Json;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A release replaces a module on all hosts with a differently named OSGi bundle that provides the same services, and a
 * rollback restores the module.
 */
class ModuleReplacementLongIT {
    private static final Duration ROLLOUT = Duration.ofSeconds(180);

    @TempDir
    private static Path files;

    private static Releases releases;

    @AutoClose
    private static ReleaseSite site;

    private static Rollouts rollouts;
    private static Agent stranger;
    private static int sequence;

    @BeforeAll
    static void aGroupOfTwo() throws Exception {
        site = TestAgents.releaseSite("swap", files, "alpha", "beta");
        releases = site.releases();
        stranger = site.start(TestAgents.agent("delta")).awaitReady();
        rollouts = new Rollouts(site.leader(), ROLLOUT);
    }

    /** Checks that a module works. */
    private interface Check {
        void run(String when, String bundle, String version) throws IOException;
    }

    @Test
    void pairing() throws Exception {
        swapped("bowline-pairing", (when, bundle, version) -> {
            site.link(stranger);
            ReleaseSite.awaitVersion(stranger, bundle, version, ROLLOUT); // the new host catches up with the group
            site.uploadReachesAll("pairing-" + when);
            site.unlink(stranger);
        });
    }

    @Test
    void transport() throws Exception {
        swapped(TestAgents.transportFeature(), (when, bundle, version) -> site.uploadReachesAll("transport-" + when));
    }

    @Test
    void content() throws Exception {
        swapped("bowline-content", (when, bundle, version) -> site.uploadReachesAll("content-" + when));
    }

    @Test
    void cluster() throws Exception {
        Agent leader = site.leader();
        swapped("bowline-cluster", (when, bundle, version) -> {
            ClusterCalls.create(
                    leader, "", List.of(leader), List.of(site.group().get(1)));
            leader.rest().delete("/cluster");
            ClusterCalls.awaitDeleted(leader);
            ClusterCalls.awaitReady(leader, site.group().get(1));
        });
    }

    private static void swapped(String feature, Check check) throws IOException {
        Swap swap = new Swap(feature, ++sequence);
        rollouts.all(swap.release());
        swap.assertTakenOver();
        check.run("swapped", swap.other(), swap.version());

        Rollouts.done(rollouts.ended(rollouts.rollBack()));

        swap.assertTakenBack();
        check.run("back", swap.bundle(), TestAgents.product());
    }

    @Test
    void localUiByShellCommands() throws Exception {
        Swap swap = new Swap("bowline-local-ui", ++sequence);

        shell("content:add", swap.release().toString());
        String digest = digest(swap.version());
        assertThat(shell("update:apply", "--dry-run", digest)).contains(swap.title(), swap.other());
        assertThat(shell("update:apply", digest, "-y", "--wait", "180")).contains(swap.title());

        swap.assertTakenOver();
        assertLocalUiAnswers();
        assertThat(shell("update:status")).contains(swap.title() + ": done", "alpha", "beta");

        shell("update:rollback", "-y", "--wait", "180");

        swap.assertTakenBack();
        assertLocalUiAnswers();
        assertThat(shell("update:status --history")).contains("Rolled back", "rollback of " + swap.title());
    }

    /** Waits for the host to verify a release, and returns the digest that identifies the release in commands. */
    private static String digest(String version) throws Exception {
        String[] digest = {""};
        Site.await("a release " + version + " in update:list", ROLLOUT, () -> {
            for (JsonNode release : listed()) {
                boolean meant = release.path("version").asString().equals(version);
                digest[0] = meant ? release.path("digest").asString() : digest[0];
            }
            return !digest[0].isEmpty();
        });
        return digest[0];
    }

    private static JsonNode listed() throws IOException {
        return Json.MAPPER.readTree(shell("update:list", "-o", "json")).path("items");
    }

    private static String shell(String... command) throws IOException {
        try {
            Shell.Outcome outcome = Shell.run(site.leader(), "", command);
            if (outcome.exitCode() != 0) {
                throw new IOException(List.of(command) + " ended with " + outcome);
            }
            return outcome.output();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void assertLocalUiAnswers() throws Exception {
        HttpClient browser = HttpClient.newBuilder().sslContext(Rest.trusting()).build();
        for (Agent agent : site.group()) {
            HttpResponse<String> page = browser.send(
                    HttpRequest.newBuilder(URI.create(agent.url() + "/")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("<title>");
        }
    }

    /** An OSGi bundle that replaces a module. */
    private record Swap(String feature, int number) {
        Path release() throws IOException {
            return releases.swap(feature, other(), version(), number);
        }

        String version() {
            return "1.0." + number;
        }

        String other() {
            return "org.acme." + feature.replaceFirst("bowline-", "").replace('-', '.');
        }

        String title() {
            return Releases.LINE + " " + version();
        }

        void assertTakenOver() throws IOException {
            assertThat(site.versionMismatch(other(), version())).isEmpty();
            assertThat(site.versionMismatch(bundle(), "")).isEmpty();
        }

        void assertTakenBack() throws IOException {
            assertThat(site.versionMismatch(bundle(), TestAgents.product())).isEmpty();
            assertThat(site.versionMismatch(other(), "")).isEmpty();
        }

        String bundle() {
            return "org." + feature.replace('-', '.');
        }
    }
}
