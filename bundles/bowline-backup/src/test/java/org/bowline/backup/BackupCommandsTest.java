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
        site = new SiteBackups(
                machine.backups,
                settings,
                machine.group,
                machine.host,
                machine.restores(),
                new BackupAttempts(machine.backups));
        shell = new CommandRunner(
                List.of(
                        BackupCommands.CreateBackup.class,
                        BackupCommands.RestoreBackup.class,
                        BackupCommands.CreateKey.class),
                machine.backups,
                site);
        file = base.resolve("backup").toString();
        var written = shell.run("backup:create", "--this-host", "-o", file);
        assertThat(written.code()).isZero();
        assertThat(written.error()).contains("own disk");
    }

    @Test
    void aBackupNeverReplacesAFile() throws Exception {
        byte[] first = Files.readAllBytes(Path.of(file));

        assertThat(shell.run("backup:create", "--this-host", "--no-content", "-o", file)
                        .error())
                .contains("exists");

        assertThat(Path.of(file)).hasBinaryContent(first);
    }

    @Test
    void onceThereIsAKeyAHostBackupNeedsIt() throws Exception {
        Path key =
                Files.writeString(base.resolve("key"), shell.run("backup:key").out());
        shell.runWithInput(Files.readString(key), "backup:key", "--activate");
        shell.run("backup:create", "--this-host", "-o", file + ".age");

        assertThat(shell.run("backup:restore", "--this-host", file + ".age", "-y")
                        .error())
                .contains("--key");
        assertThat(machine.restarts).hasValue(0);
        assertThat(shell.run("backup:restore", "--this-host", file + ".age", "--key", key.toString(), "-y")
                        .code())
                .isZero();
        assertThat(machine.restarts).hasValue(1);
    }

    @Test
    void aKeyIsActiveOnlyAfterTheUserHasReturnedIt() throws Exception {
        String key = shell.run("backup:key").out();
        for (String wrong : List.of("", key.substring(0, key.length() - 5), "AGE-SECRET-KEY-1" + "Q".repeat(58))) {
            assertThat(shell.runWithInput(wrong, "backup:key", "--activate").code())
                    .isEqualTo(2);
        }
        assertThat(site.status().publicKeys()).isEmpty();

        shell.runWithInput(key, "backup:key", "--activate");
        shell.runWithInput(key, "backup:key", "--activate");

        assertThat(site.status().publicKeys()).singleElement().matches(key::contains);
    }

    @Test
    void aDryRunFindsDamageBeyondTheStartOfTheFile() throws Exception {
        machine.write("data/store/large", "x".repeat(3 * Backups.HEAD));
        Path large = base.resolve("large");
        shell.run("backup:create", "--this-host", "-o", large.toString());
        byte[] bytes = Files.readAllBytes(large);
        byte[] truncated = Arrays.copyOf(bytes, 2 * Backups.HEAD);
        bytes[2 * Backups.HEAD] ^= 1;

        for (byte[] damaged : List.of(truncated, bytes)) {
            Files.write(large, damaged);
            CommandRunner.Result result = shell.run("backup:restore", "--this-host", large.toString(), "--dry-run");
            assertThat(result.code()).isEqualTo(2);
            assertThat(result.error()).contains("not a complete backup");
        }
    }

    @Test
    void aRestoreShowsItsPlanAndAsksForConfirmation() throws Exception {
        assertThat(shell.run("backup:restore", "--this-host", file, "--dry-run").out())
                .contains("edge-9", "The agent restarts", "backup keys")
                .doesNotContain("no content");
        assertThat(shell.run("backup:restore", "--this-host", file).error()).contains("-y");
        assertThat(shell.run("backup:restore", "--this-host", file + "s", "-y").code())
                .isEqualTo(2);
        assertThat(machine.restarts).hasValue(0);

        assertThat(shell.run("backup:restore", "--this-host", "@" + file, "-y").code())
                .isZero();
        assertThat(machine.restarts).hasValue(1);
    }

    @Test
    void optionsForTheOtherKindOfBackupAreRefused() throws Exception {
        assertThat(List.of(
                        shell.run("backup:create", "--no-content"),
                        shell.run("backup:create", "--this-host", "--allow-incomplete"),
                        shell.run("backup:restore", "--this-host", "--keep-keys", file, "-y"),
                        shell.run("backup:restore", "--this-host", "--virtual-ip", "192.0.2.9", file, "-y")))
                .extracting(CommandRunner.Result::code)
                .containsOnly(2);
    }
}
