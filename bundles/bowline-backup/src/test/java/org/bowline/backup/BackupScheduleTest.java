package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.settings.Settings;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupScheduleTest {
    private final MemorySettings settings = new MemorySettings();

    @AutoClose
    private Machine machine;

    @AutoClose
    private SiteBackups site;

    private BackupKey key;

    @BeforeEach
    void schedule(@TempDir Path base) throws Exception {
        machine = new Machine("edge-1", base, new LoopbackNetwork(), new MemoryGroup.World());
        key = Age.generate();
        settings.put(
                BackupSettings.PID,
                Map.of(
                        "publicKeys",
                        List.of(key.publicKey()),
                        "host",
                        List.of("edge-1"),
                        "directory",
                        List.of("/mnt/usb"),
                        "intervalHours",
                        List.of("24"),
                        "keep",
                        List.of("7")));
        long revision = machine.group.view().revision();
        site = new SiteBackups(machine.backups, settings, machine.group, machine.host, machine.restores());
        await("the schedule has recorded its host")
                .until(() -> machine.group.view().revision() > revision);
    }

    private void set(String field, String value) throws IOException {
        settings.change(BackupSettings.PID, Map.of(field, List.of(value)), Settings.ANY_REVISION, Actor.SYSTEM);
    }

    @Test
    void followsItsHostToAnotherName() throws IOException {
        site.close();
        TestHost renamed = TestHost.linkable("new-1", machine.host.data());

        site = new SiteBackups(machine.backups, settings, machine.group, renamed, machine.restores());

        await().until(() -> site.status().destination(), "new-1:/mnt/usb"::equals);
    }

    @Test
    void reportsAHostThatDoesNotExist() throws IOException {
        set("host", "edge-7");

        assertThat(site.status().problem()).contains("edge-7", "not a host of this group");
    }

    @Test
    void verifiesEachBackupWithoutTheUsersKey(@TempDir Path disk) throws IOException {
        HostRow.Cell synced = new HostRow.Cell("synced", 100, "", "");
        site.pairing = CommandRunner.pairingWith(machine.identity.id(), "edge-1", synced);

        String file = site.writeVerified(new BackupDirectory(disk, "series"), BackupSettings.Values.read(settings))
                .name();

        try (InputStream in = Files.newInputStream(disk.resolve(file))) {
            machine.backups.verify(in, new RestoreOptions(true, key.privateKey(), ""));
        }
        assertThat(site.status().publicKeys()).containsExactly(key.publicKey());
    }
}
