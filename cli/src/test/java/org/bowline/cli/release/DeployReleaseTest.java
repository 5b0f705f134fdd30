package org.bowline.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.hash.Sha256;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployReleaseTest {
    private static final String LISTED = """
            com.example.a\t9.0.0\t900\t
            com.example.a\t1.1.0\t4\tacme
            com.example.a\t1.0.0\t2\tacme
            other\t1.2.0\t70\tacme
            """;

    @TempDir
    Path folder;

    private final List<List<String>> commands = new ArrayList<>();
    private String failing = "";
    private Path added;

    @BeforeEach
    void makeAKey() {
        Cli.run("keygen", folder.resolve("acme"));
        added = folder.resolve("added");
    }

    @Test
    void uploadsTheSameFileAsReleaseAndSignAndAppliesItByDigest() throws IOException {
        Path jar = Jars.bundle(folder, "com.example.a", "1.2.0");
        Path byHand = folder.resolve("by-hand");
        Cli.run("release", "--name", "com.example.a", "--version", "1.2.0", "--sequence", 5, "-o", byHand, jar);
        Cli.run("sign", "--key", folder.resolve("acme.key"), byHand);

        assertThat(deploy("1.2.0", "--first", "beta", "--accept", "signer-change", "-y")
                        .code())
                .isZero();

        assertThat(added).hasSameBinaryContentAs(byHand);
        assertThat(Path.of(commands.get(1).get(1))).doesNotExist();
        assertThat(String.join(" ", commands.get(2)))
                .isEqualTo("update:apply sha256:" + Sha256.hex(byHand)
                        + " --wait 600 --first beta --accept signer-change -y");
    }

    @Test
    void aListedVersionKeepsItsSequence() throws IOException {
        deploy("1.0.0");

        assertThat(ReleaseFile.open(added).manifest().sequence()).isEqualTo(2);
    }

    @Test
    void explicitOptionsOverrideTheDefaults() throws IOException {
        deploy("1.0.0", "--name", "line", "--version", "3.0.0", "--sequence", 8);

        assertThat(ReleaseFile.open(added).manifest().title()).isEqualTo("line 3.0.0");
        assertThat(ReleaseFile.open(added).manifest().sequence()).isEqualTo(8);
    }

    @Test
    void stopsAtTheFirstFailingCommandAndReturnsItsExitCode() throws IOException {
        failing = "content:add";
        Cli notAdded = deploy("1.2.0");
        assertThat(commands).hasSize(2);
        failing = "update:apply";
        Cli notApplied = deploy("1.2.0");

        assertThat(List.of(notAdded.code(), notApplied.code())).containsOnly(9);
        assertThat(notAdded.err()).contains("Nothing was deployed");
        assertThat(notApplied.err()).contains("com.example.a 1.2.0 was uploaded", "update:status");
    }

    @Test
    void anInvalidCommandLineNeverContactsTheAgent() throws IOException {
        Path jar = Jars.bundle(folder, "com.example.a", "1.2.0");
        Path key = folder.resolve("acme.key");

        assertThat(Cli.run("deploy", jar).err()).contains("--key FILE is missing");
        assertThat(Cli.run("deploy", "--key", key).err()).contains("JAR or --name is missing");
        assertThat(Cli.run("deploy", "--key", key, "-o", "a.release", jar).code())
                .isEqualTo(2);
        assertThat(Cli.run("deploy", "--key", jar, jar).code()).isEqualTo(5);
    }

    private Cli deploy(String version, Object... options) throws IOException {
        Path jar = Jars.bundle(folder, "com.example.a", version);
        Stream<Object> words = Stream.of("deploy", "--key", folder.resolve("acme.key"), jar);
        return Cli.with(
                this::runOnFakeAgent, Stream.concat(words, Stream.of(options)).toArray());
    }

    private int runOnFakeAgent(List<String> command, OutputStream out) {
        commands.add(command);
        try {
            if (command.get(0).equals("update:list")) {
                out.write(LISTED.getBytes(StandardCharsets.UTF_8));
            } else if (command.get(0).equals("content:add")) {
                Files.copy(Path.of(command.get(1)), added, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return command.get(0).equals(failing) ? 9 : 0;
    }
}
