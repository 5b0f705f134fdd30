package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Cuts the power while a host is updating its whole agent. The host must end up running either the new or the previous
 * agent.
 */
class WholeAgentPowerCutLongIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String API = "org.bowline.api";

    @TempDir
    private static Path files;

    private static Releases releases;
    private static Path release;

    @AutoClose
    private Site site;

    private Agent host;
    private Rollouts rollouts;

    @BeforeAll
    static void makeTheRelease() throws Exception {
        releases = new Releases(TestAgents.home(), files.resolve("releases"));
        Path home = files.resolve("bowline-agent-0.2.0");
        release = releases.agent(AgentCopy.of(TestAgents.home(), home, "0.2.0"), "0.2.0", 2);
    }

    @BeforeEach
    void aHostOnItsOwn() throws Exception {
        site = TestAgents.site("cold-kill");
        host = site.add(TestAgents.agent("alpha"));
        releases.trust(host.base());
        host.start().awaitReady();
        rollouts = new Rollouts(host, LIMIT);
    }

    /** Cuts the power at each step of the old agent's installer. */
    @ParameterizedTest
    @ValueSource(strings = {"before-asking", "asked"})
    void beforeTheNewAgentIsStarted(String step) throws Exception {
        host.stop();
        host.with("BOWLINE_JVM_OPTS", "-Dbowline.installer.halt=" + step)
                .start()
                .awaitReady();
        String id = rollouts.start(rollouts.upload(release));
        Site.await("the host is killed at " + step, LIMIT, () -> !host.alive());

        host.with("BOWLINE_JVM_OPTS", "").start();

        assertEndsUpOn("0.2.0", id, "done");
    }

    @Test
    void whileTheNewAgentIsUnpacked() throws Exception {
        Path scratch = host.base().resolve("data/update/tmp");
        String id = rollouts.start(rollouts.upload(release));
        Site.await("the new agent is being unpacked", LIMIT, () -> containsInstallation(scratch));
        host.cutPower();
        assertThat(releases().resolve("0.2.0")).doesNotExist();

        host.start();

        assertEndsUpOn("0.2.0", id, "done");
    }

    @Test
    void onceDuringTheTrial() throws Exception {
        String id = rollouts.start(rollouts.upload(release));
        awaitTrial(1);
        host.cutPower();

        host.start();

        assertEndsUpOn("0.2.0", id, "done");
    }

    @Test
    void twiceDuringTheTrial() throws Exception {
        String id = rollouts.start(rollouts.upload(release));
        awaitTrial(1);
        host.cutPower();
        host.start();
        awaitTrial(2);
        host.cutPower();

        host.start();

        JsonNode rollout = assertEndsUpOn(own(), id, "ended");
        assertThat(rollout.path("reason").asString()).contains("exited 2 times");
    }

    @Test
    void afterTheReleaseWasReportedHealthy() throws Exception {
        String id = rollouts.start(rollouts.upload(release));
        Site.await(
                "the release is healthy", LIMIT, () -> Files.exists(releases().resolve("healthy")));
        host.cutPower();

        host.start();

        assertEndsUpOn("0.2.0", id, "done");
    }

    @Test
    void afterTheReleaseWasKept() throws Exception {
        String id = rollouts.start(rollouts.upload(release));
        Site.await("the release is kept", LIMIT, () -> Files.exists(releases().resolve("kept")));
        host.cutPower();

        host.start();

        assertEndsUpOn("0.2.0", id, "done");
        assertThat(releases().resolve("current")).hasContent("0.2.0");
        assertThat(releases().resolve("previous")).hasContent("own");
    }

    /** Reads the number of starts from the trial file, whose format is {@code ID RELEASE SECONDS STARTS}. */
    private void awaitTrial(int starts) throws IOException {
        Path trial = releases().resolve("trial");
        Site.await(
                "trial start number " + starts,
                LIMIT,
                () -> Files.exists(trial) && Files.readString(trial).strip().endsWith(" " + starts));
    }

    private JsonNode assertEndsUpOn(String version, String id, String state) throws IOException {
        host.awaitReady();
        JsonNode rollout = rollouts.ended(id);
        assertThat(rollout.path("state").asString()).isEqualTo(state);
        assertThat(Rollouts.versions(host, API)).isEqualTo(List.of(version));
        return rollout;
    }

    private Path releases() {
        return host.base().resolve("data/releases");
    }

    private static boolean containsInstallation(Path scratch) throws IOException {
        try (var tree = Files.walk(scratch)) {
            return tree.anyMatch(path -> path.endsWith("home/system"));
        } catch (java.io.UncheckedIOException e) {
            return false; // deleted concurrently
        }
    }

    private static String own() {
        String home = String.valueOf(TestAgents.home().getFileName());
        return home.substring(home.lastIndexOf('-') + 1);
    }
}
