package org.bowline.update.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.release.AgentDescriptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verification and staging of releases that contain a whole agent. */
class AgentReleaseTest {
    private static final String CONTENT = "bowline-content/0.2.0";

    @TempDir
    Path base;

    private final ReleaseBuilder.Publisher acme = new ReleaseBuilder.Publisher();
    private ReleaseFixture fixture;
    private Path home;

    @BeforeEach
    void begin() throws IOException {
        fixture = new ReleaseFixture(base, acme);
        home = base.resolve("releases/0.2.0/home");
    }

    private static ReleaseBuilder agent() {
        return new ReleaseBuilder("0.2.0", 2).agent("0.2.0", CONTENT);
    }

    @Test
    void anAgentIsStagedCompletelyWithOnlyItsScriptsExecutable() throws IOException {
        fixture.stage(agent());

        assertThat(home.resolve("bin/bowline-jvm")).isExecutable().hasContent("#!/bin/sh");
        assertThat(home.resolve(AgentDescriptor.FILE)).isRegularFile();
        assertThat(Files.isExecutable(home.resolve(AgentDescriptor.FILE))).isFalse();
        assertThat(fixture.ready(agent())).isTrue();
        assertThat(base.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void anAgentIsNotUnpackedUnlessItIsNeeded() throws IOException {
        fixture.stage(agent(), false);

        assertThat(home).doesNotExist();
    }

    @Test
    void aModifiedAddedOrMissingFileInvalidatesTheStagedAgent() throws IOException {
        fixture.stage(agent());
        Path script = home.resolve("bin/bowline-jvm");
        Files.writeString(script, "#!/bin/xx\n");
        assertThat(fixture.ready(agent())).isFalse();

        fixture.stage(agent());
        Path more = Files.createFile(home.resolve("bin/more"));
        assertThat(fixture.ready(agent())).isFalse();

        Files.delete(more);
        assertThat(fixture.ready(agent())).isTrue();
        Files.delete(script);
        assertThat(fixture.ready(agent())).isFalse();

        fixture.stage(agent());
        assertThat(fixture.ready(agent())).isTrue();
    }

    @Test
    void theRunningAgentIsNeverReplaced() throws IOException {
        fixture.stage(agent());
        fixture.writeLauncherFile("current", "0.2.0");

        assertThatThrownBy(() -> fixture.stage(agent().file("home/more", "more")))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("different contents");
        assertThat(fixture.ready(agent())).isTrue();
    }

    @Test
    void anAgentWithoutItsStartScriptIsStagedAgain() throws IOException {
        fixture.stage(agent());
        fixture.writeLauncherFile("current", "0.2.0");
        Files.delete(fixture.homes().directory("0.2.0").resolve("bin/bowline-jvm"));

        fixture.stage(agent());

        assertThat(fixture.ready(agent())).isTrue();
    }

    @Test
    void anAgentThatDoesNotMatchItsManifestIsRefused() throws IOException {
        assertRefused(
                agent().manifest(json -> json.replace("\"product\":\"0.2.0\"", "\"product\":\"9\"")),
                Refusal.RELEASE_MISMATCH);
        assertRefused(agent().file("home/" + AgentDescriptor.FILE, "featuresBoot = none\n"), Refusal.RELEASE_MISMATCH);
        String config = new String(agent().home().get(AgentDescriptor.FILE), StandardCharsets.UTF_8);
        assertRefused(
                agent().file("home/" + AgentDescriptor.FILE, config + "#".repeat(1 << 20)), Refusal.RELEASE_MISMATCH);
        assertRefused(
                agent().manifest(json -> json.replace("home/bin/bowline-jvm", "home/bin/other")),
                Refusal.NOT_A_RELEASE);
    }

    @Test
    void aModifiedByteIsDetectedBeforeAnythingIsStaged() throws IOException {
        byte[] release = agent().signed(acme);
        release[release.length - 1024 - 512] ^= 1;

        assertThatThrownBy(() -> fixture.stage(release))
                .isInstanceOf(RefusedException.class)
                .extracting("refusal")
                .isEqualTo(Refusal.RELEASE_TAMPERED);
        assertThat(home).doesNotExist();
        assertThat(base.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void stagingIsRefusedWithoutEnoughDiskSpace() throws IOException {
        StagingFolder staging = new StagingFolder(base.resolve("other"));

        assertThatThrownBy(() -> staging.requireSpace(1L << 60))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("MB are free");
    }

    @Test
    void pruningKeepsOnlyTheAgentsThatAreStillNeeded() throws IOException {
        for (String version : List.of("0.1.1", "0.1.2", "0.1.3", "0.2.0", "0.3.0")) {
            Files.createDirectories(base.resolve("releases").resolve(version).resolve("home/bin"));
        }
        fixture.writeLauncherFile("current", "0.1.3"); // the launcher has not committed 0.2.0 yet
        fixture.writeLauncherFile("previous", "0.1.2");
        fixture.writeLauncherFile("next", "9 0.3.0 90");

        fixture.homes().prune("0.2.0", "0.1.1");
        assertThat(releases()).containsExactly("0.1.1", "0.1.3", "0.2.0", "0.3.0");

        Files.delete(base.resolve("releases/next"));
        fixture.writeLauncherFile("current", "0.2.0");
        fixture.writeLauncherFile("previous", "0.1.3");
        fixture.homes().prune("0.2.0", "0.2.0");
        assertThat(releases()).containsExactly("0.1.3", "0.2.0");
    }

    private List<String> releases() throws IOException {
        try (Stream<Path> all = Files.list(base.resolve("releases"))) {
            return all.filter(Files::isDirectory)
                    .map(path -> path.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    private void assertRefused(ReleaseBuilder builder, Refusal reason) throws IOException {
        assertThat(fixture.verify(builder).refused().orElseThrow().refusal()).isEqualTo(reason);
    }
}
