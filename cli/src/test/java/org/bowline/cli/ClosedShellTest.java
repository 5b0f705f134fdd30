package org.bowline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedShellTest {
    @TempDir
    Path run;

    private String diagnosis() {
        return String.join("\n", ShellDiagnosis.of(run.resolve("shell.sock"), "refused"));
    }

    @Test
    void reportsThatNoAgentIsRunning() throws IOException {
        Files.writeString(run.resolve("trouble"), "left by an agent that was killed\n");
        Files.writeString(run.resolve("agent.pid"), "4194305\n"); // above the highest possible PID

        assertThat(diagnosis()).contains("no agent is listening", "bin/bowline-agent");
    }

    @Test
    void reportsWhyTheLauncherRefusedToStart() throws IOException {
        Files.writeString(run.resolve("refused"), "data belongs to another user\n");

        assertThat(diagnosis()).contains("did not start: data belongs to another user");
    }

    @Test
    void reportsWhatBlocksTheStartupOfARunningAgent() throws IOException {
        Files.writeString(run.resolve("agent.pid"), ProcessHandle.current().pid() + "\n");

        assertThat(diagnosis()).contains("is starting");

        Files.writeString(run.resolve("trouble"), "host.key is damaged\n");

        assertThat(diagnosis()).contains("cannot start: host.key is damaged", "automatically");
    }
}
