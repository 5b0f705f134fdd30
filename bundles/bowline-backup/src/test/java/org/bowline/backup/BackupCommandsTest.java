package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.bowline.backup.shell.BackupCommands;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemorySettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandsTest {
    @TempDir
    private Path base;

    @AutoClose
    private Machine machine;

    @AutoClose
    private SiteBackups site;

    private CommandRunner shell;
    private String file;

    @BeforeEach
    void backUp() throws Exception {
        machine = new Machine("edge-9", base, new LoopbackNetwork(), new MemoryGroup.World());
        machine.write("data/identity/host.key", "key");
        MemorySettings settings = new MemorySettings();
        settings.put(
                BackupSettings.PID,
                Map.of("publicKeys", List.of(), "intervalHours", List.of("24"), "keep", List.of("7")));
        site = new SiteBackups(machine.backups, settings, machine.group, machine.host, machine.restores());
        shell = new CommandRunner(
                List.of(
                        BackupCommands.BackUpHost.class,
                        BackupCommands.RestoreHost.class,
                        BackupCommands.CreateKey.class),
                machine.backups,
                site);
        file = base.resolve("backup").toString();
        assertThat(shell.run("host:backup", "-o", file).code()).isZero();
    }

    @Test
    void aBackupNeverReplacesAFile() throws Exception {
        byte[] first = Files.readAllBytes(Path.of(file));

        assertThat(shell.run("host:backup", "--no-content", "-o", file).error()).contains("exists");

        assertThat(Path.of(file)).hasBinaryContent(first);
    }

    @Test
    void onceThereIsAKeyAHostBackupNeedsIt() throws Exception {
        Path key = Files.writeString(
                base.resolve("key"), shell.run("site:backup-key").out());
        shell.runWithInput(Files.readString(key), "site:backup-key", "--activate");
        shell.run("host:backup", "-o", file + ".age");

        assertThat(shell.run("host:restore", file + ".age", "-y").error()).contains("--key");
        assertThat(machine.restarts).hasValue(0);
        assertThat(shell.run("host:restore", file + ".age", "--key", key.toString(), "-y")
                        .code())
                .isZero();
        assertThat(machine.restarts).hasValue(1);
    }

    @Test
    void aKeyIsActiveOnlyAfterTheUserHasReturnedIt() throws Exception {
        String key = shell.run("site:backup-key").out();
        for (String wrong : List.of("", key.substring(0, key.length() - 5), "AGE-SECRET-KEY-1" + "Q".repeat(58))) {
            assertThat(shell.runWithInput(wrong, "site:backup-key", "--activate")
                            .code())
                    .isEqualTo(2);
        }
        assertThat(site.status().publicKeys()).isEmpty();

        shell.runWithInput(key, "site:backup-key", "--activate");
        shell.runWithInput(key, "site:backup-key", "--activate");

        assertThat(site.status().publicKeys()).singleElement().matches(key::contains);
    }

    @Test
    void aDryRunFindsDamageBeyondTheStartOfTheFile() throws Exception {
        machine.write("data/store/large", "x".repeat(3 * Backups.HEAD));
        Path large = base.resolve("large");
        shell.run("host:backup", "-o", large.toString());
        byte[] bytes = Files.readAllBytes(large);
        byte[] truncated = Arrays.copyOf(bytes, 2 * Backups.HEAD);
        bytes[2 * Backups.HEAD] ^= 1;

        for (byte[] damaged : List.of(truncated, bytes)) {
            Files.write(large, damaged);
            CommandRunner.Result result = shell.run("host:restore", large.toString(), "--dry-run");
            assertThat(result.code()).isEqualTo(2);
            assertThat(result.error()).contains("not a complete backup");
        }
    }

    @Test
    void aRestoreShowsItsPlanAndAsksForConfirmation() throws Exception {
        assertThat(shell.run("host:restore", file, "--dry-run").out())
                .contains("edge-9", "The agent restarts")
                .doesNotContain("no content");
        assertThat(shell.run("host:restore", file).error()).contains("-y");
        assertThat(shell.run("host:restore", file + "s", "-y").code()).isEqualTo(2);
        assertThat(machine.restarts).hasValue(0);

        assertThat(shell.run("host:restore", "@" + file, "-y").code()).isZero();
        assertThat(machine.restarts).hasValue(1);
    }
}
