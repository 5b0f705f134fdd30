package org.bowline.backup.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.FakeBackups;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostBackupCommandsTest {
    private final FakeBackups backups = new FakeBackups();
    private final CommandRunner shell =
            new CommandRunner(List.of(HostBackupCommand.class, HostRestoreCommand.class), backups);

    @TempDir
    private Path base;

    @Test
    void aBackupNeverReplacesAFile() throws Exception {
        Path file = base.resolve("backup");

        assertThat(shell.run("host:backup", "-o", file.toString()).code()).isZero();
        assertThat(shell.run("host:backup", "--no-content", "-o", file.toString())
                        .error())
                .contains("exists");

        assertThat(file).hasContent(FakeBackups.WHOLE);
    }

    @Test
    void aRestoreShowsItsPlanAndAsks() throws Exception {
        String file =
                Files.writeString(base.resolve("backup"), FakeBackups.WHOLE).toString();

        assertThat(shell.run("host:restore", file, "--dry-run").out()).contains("edge-9", "The agent restarts.");
        assertThat(shell.run("host:restore", file).error()).contains("-y");
        assertThat(shell.run("host:restore", file + "s", "-y").code()).isEqualTo(2);
        assertThat(backups.isRestored()).isFalse();

        assertThat(shell.run("host:restore", "@" + file, "-y").code()).isZero();
        assertThat(backups.isRestored()).isTrue();
    }
}
