package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Presses Tab in real shells, to which script(1) gives a terminal. */
class CompletionSlowIT {
    private static final Path BOWLINE = TestAgents.home().resolve("bin/bowline");

    /** The typed arguments, and the arguments that the command then receives. */
    private static final List<Map.Entry<String, String>> CASES = List.of(
            Map.entry("vol\tresto\tshop --snap\t", "volume restore shop --snapshot"),
            Map.entry("volume:resto\tshop --snap\t", "volume:restore shop --snapshot"),
            Map.entry("--host edge-1 clus\trot\t", "--host edge-1 cluster rotate-keys"),
            Map.entry("help app roll\t", "help app rollback"),
            Map.entry("content add ima\t", "content add images.tar"),
            Map.entry("content:add ima\t", "content:add images.tar"),
            Map.entry("pack kub\t--mirr\t", "pack kubernetes --mirror"),
            Map.entry("compl\tz\t", "completion zsh"));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "bash --norc, source <($BOWLINE completion bash)",
        "zsh -f, source <($BOWLINE completion zsh)",
        "zsh -f, $BOWLINE completion zsh >_bowline; fpath+=($PWD); autoload -Uz compinit; compinit -u"
    })
    void completesCommandsOptionsAndFiles(String shell, String setup) throws Exception {
        Files.createFile(directory.resolve("images.tar"));
        Path received = Files.createFile(directory.resolve("received"));
        ProcessBuilder builder = new ProcessBuilder("script", "-qc", shell, "/dev/null")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("screen").toFile());
        builder.environment().putAll(Map.of("HOME", directory.toString(), "BOWLINE", BOWLINE.toString()));
        builder.environment()
                .put("HISTFILE", "/dev/null"); // bash writes it after script has exited, during the cleanup
        Process process = builder.start();
        try (Writer keyboard = process.outputWriter(StandardCharsets.UTF_8)) {
            enter(keyboard, setup + "; bowline() { echo \"$*\" >received; }; bowline ready", received, "ready");
            for (Map.Entry<String, String> one : CASES) {
                enter(keyboard, "bowline " + one.getKey(), received, one.getValue());
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static void enter(Writer keyboard, String line, Path received, String expected) throws IOException {
        keyboard.write(line + "\n");
        keyboard.flush();
        await().untilAsserted(() -> assertThat(received).hasContent(expected));
    }

    @Test
    void anUnknownShellIsAUsageError() throws Exception {
        Shell.Outcome outcome = Shell.run(new ProcessBuilder(BOWLINE.toString(), "completion", "fish"), "");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.errors()).contains("bash|zsh");
    }
}
