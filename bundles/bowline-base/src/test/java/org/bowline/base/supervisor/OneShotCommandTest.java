package org.bowline.base.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OneShotCommandTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path folder;

    @Test
    void theNextAgentKillsLeftoverCommands() throws Exception {
        PreparedCommand hangs = new PreparedCommand(List.of("sh", "-c", "sleep 1000; :"), Map.of(), HOUR);
        OneShotCommand running = new OneShotCommand(hangs, folder, new ProcessRecords(folder), "hangs", "");
        assertThat(running.poll()).isEmpty();

        new ProcessRecords(folder).endCommands();

        await().until(() -> running.poll().isPresent());
        assertThat(folder.resolve("commands/hangs.json")).doesNotExist();
    }

    /** The agent's own environment must not leak to a command. */
    @Test
    void aCommandGetsOnlyItsOwnVariablesAndAFewDefaults() throws Exception {
        PreparedCommand env = new PreparedCommand(List.of("env"), Map.of("A", "b"), HOUR);

        new OneShotCommand(env, folder, new ProcessRecords(folder), "env", "").await();

        assertThat(folder.resolve("commands/env.log"))
                .content()
                .satisfies(output -> assertThat(output.lines().map(line -> line.replaceFirst("=.*", "")))
                        .containsExactlyInAnyOrder("A", "BOWLINE_PROCESS", "HOME", "LANG", "PATH", "PWD"));
    }
}
