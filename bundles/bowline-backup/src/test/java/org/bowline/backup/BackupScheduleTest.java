package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.settings.Settings;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackupScheduleTest {
    private static final LastBackup NEVER = LastBackup.none("edge-1:/mnt/usb");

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
        site = new SiteBackups(
                machine.backups,
                settings,
                machine.group,
                machine.host,
                machine.restores(),
                new BackupAttempts(machine.backups));
        await("the schedule has recorded its host")
                .until(() -> machine.group.view().revision() > revision);
    }

    private String writeScheduled(Path disk) throws IOException {
        return site.writer
                .write(
                        BackupScope.SCHEDULED_SITE,
                        new BackupDirectory(disk, "series"),
                        BackupSettings.Values.read(settings),
                        NEVER)
                .file();
    }

    private void set(String field, String value) throws IOException {
        settings.change(BackupSettings.PID, Map.of(field, List.of(value)), Settings.ANY_REVISION, Actor.SYSTEM);
    }

    private void syncContent() {
        HostRow.Cell synced = new HostRow.Cell("synced", 100, "", "");
        site.pairing = CommandRunner.pairingWith(machine.identity.id(), "edge-1", synced);
    }

    @Test
    void followsItsHostToAnotherName() throws IOException {
        site.close();
        TestHost renamed = TestHost.linkable("new-1", machine.host.data());

        site = new SiteBackups(
                machine.backups,
                settings,
                machine.group,
                renamed,
                machine.restores(),
                new BackupAttempts(machine.backups));

        await().until(() -> site.status().destination(), "new-1:/mnt/usb"::equals);
    }

    @Test
    void reportsAHostThatDoesNotExist() throws IOException {
        set("host", "edge-7");

        assertThat(site.status().problem()).contains("edge-7", "not a host of this site");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void noticesAMountedDiskWithoutABackoff(@TempDir Path mounts) throws IOException {
        Path disk = mounts.resolve("usb");
        set("directory", disk.toString());
        await().until(() -> site.status().problem().contains("separately mounted"));

        Files.createSymbolicLink(disk, Path.of("/proc")); // another file system that needs no root
        set("keep", "7"); // changes nothing, but starts the next round

        await("sooner than the first backoff ends")
                .atMost(Duration.ofSeconds(50))
                .until(() -> !site.status().problem().contains("separately mounted"));
    }

    @Test
    void verifiesEachBackupWithoutTheUsersKey(@TempDir Path disk) throws IOException {
        syncContent();

        String file = writeScheduled(disk);

        try (InputStream in = Files.newInputStream(disk.resolve(file))) {
            machine.backups.verify(in, new RestoreOptions(true, key.privateKey(), ""));
        }
        assertThat(site.status().publicKeys()).containsExactly(key.publicKey());
    }

    @Test
    void anInterruptedAttemptIsRepeatedEvenIfNoBackupIsDueAnyMore() throws IOException {
        Instant now = Instant.now();
        LastBackup last = new LastBackup("edge-1:/mnt/usb", machine.identity.id(), now, "site-1", now, "", "", now);
        machine.group.commit(Commit.of(
                Actor.SYSTEM,
                machine.group.slice("site-backup", LastBackup.class).put("last", last)));

        set("intervalHours", "168");

        await().until(() -> site.status().problem().contains("separately mounted"));
    }

    @Test
    void aDestinationThatCannotWorkIsRefusedAndTheScheduleIsKept(@TempDir Path ownDisk) throws IOException {
        BackupScheduler scheduler = new BackupScheduler(settings, machine.group, machine.host);

        for (BackupSchedule wrong : List.of(
                new BackupSchedule("edge-7", "/mnt/usb", 24, 7),
                new BackupSchedule("edge-1", ownDisk.toString(), 24, 7),
                new BackupSchedule("edge-1", ownDisk.resolve("missing").toString(), 24, 7))) {
            assertThatThrownBy(() -> scheduler.set(wrong, Actor.SYSTEM))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(BackupScheduler.UNUSABLE));
        }

        assertThat(site.status().schedule()).isEqualTo(new BackupSchedule("edge-1", "/mnt/usb", 24, 7));
    }

    @Test
    void anEmptyDirectoryTurnsTheScheduleOffAndKeepsTheKeys() throws IOException {
        new BackupScheduler(settings, machine.group, machine.host).set(new BackupSchedule("", "", 12, 3), Actor.SYSTEM);

        assertThat(site.status().destination()).isEmpty();
        assertThat(site.status().publicKeys()).containsExactly(key.publicKey());
    }

    @Test
    void theStatusShowsWhyARequestedBackupWasRefused() throws IOException {
        assertThatThrownBy(() -> site.write(BackupScope.SITE, OutputStream.nullOutputStream(), Actor.SYSTEM))
                .isInstanceOf(RefusedException.class);

        assertThat(site.status().attempts()).singleElement().satisfies(attempt -> {
            assertThat(attempt.state()).isEqualTo(BackupAttempt.State.FAILED);
            assertThat(attempt.failure()).contains("content");
        });
    }

    @Test
    void aScheduleThatIsTurnedOffStillShowsItsLastBackup() throws IOException {
        set("directory", "");
        Instant time = Instant.now().minus(Duration.ofHours(3));
        LastBackup last = new LastBackup("edge-1:/mnt/usb", null, time, "site-1", time, "", "The disk is full", null);
        machine.group.commit(Commit.of(
                Actor.SYSTEM,
                machine.group.slice("site-backup", LastBackup.class).put("last", last)));

        assertThat(site.status().time()).contains(time);
        assertThat(site.status().problem()).isEmpty();
        assertThat(site.summary().orElseThrow())
                .extracting(AreaSummary::state, AreaSummary::figure, AreaSummary::detail)
                .containsExactly(AreaSummary.State.NONE, "3 h ago", "The schedule is turned off");
    }

    /** A part of the site that can be unavailable. */
    private record Volumes(boolean available) implements BackupPart {
        @Override
        public String directory() {
            return "volumes";
        }

        @Override
        public boolean includes(String path) {
            return true;
        }

        @Override
        public Kind kind() {
            return Kind.SITE;
        }

        @Override
        public void prepareBackup() throws IOException {
            if (!available) {
                throw new RefusedException(Refusal.NOT_FOUND, "shop/data is unavailable");
            }
        }

        @Override
        public List<String> prepareIncompleteBackup() {
            return List.of("shop/data is not in the backup.");
        }

        @Override
        public long estimateSize() {
            return 5000;
        }
    }

    @Test
    void aCompleteSiteBackupOnRequestIsRecordedInTheGroup() throws IOException {
        syncContent();
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

        site.write(BackupScope.SITE, OutputStream.nullOutputStream(), Actor.SYSTEM);

        site.close();
        site = new SiteBackups(
                machine.backups,
                settings,
                machine.group,
                machine.host,
                machine.restores(),
                new BackupAttempts(machine.backups));
        assertThat(site.status().manual().orElseThrow()).isBetween(start, Instant.now());
    }

    @Test
    void aHostBackupOrAFailedOrIncompleteOneIsNotRecorded() throws IOException {
        syncContent();
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        site.write(BackupScope.CONTENT, OutputStream.nullOutputStream(), Actor.SYSTEM);
        assertThatThrownBy(() -> site.write(BackupScope.SITE, closed, Actor.SYSTEM))
                .hasMessageContaining("closed");
        machine.backups.parts.add(new Volumes(false));
        assertThat(site.write(BackupScope.AVAILABLE_SITE, OutputStream.nullOutputStream(), Actor.SYSTEM))
                .hasSize(1);

        assertThat(site.status().manual()).isEmpty();
    }

    private static final class Notified implements BackupPart {
        private boolean damaged;
        private int notifications;

        @Override
        public String directory() {
            return "notified";
        }

        @Override
        public boolean includes(String path) {
            return true;
        }

        @Override
        public Optional<Verifier> verifier() throws IOException {
            if (damaged) {
                throw new IOException("damaged");
            }
            return Optional.empty();
        }

        @Override
        public void onSiteBackupWritten() throws IOException {
            notifications++;
            throw new IOException("No quorum");
        }
    }

    @Test
    void aPartLearnsOnlyOfSiteBackupsThatHaveSucceeded(@TempDir Path disk) throws IOException {
        syncContent();
        Notified part = new Notified();
        machine.backups.parts.add(part);

        site.write(BackupScope.CONTENT, OutputStream.nullOutputStream(), Actor.SYSTEM);
        part.damaged = true;
        assertThatThrownBy(() -> writeScheduled(disk)).hasMessageContaining("damaged");
        assertThat(part.notifications).isZero();
        assertThat(site.status().attempts().get(0).state()).isEqualTo(BackupAttempt.State.FAILED);

        part.damaged = false;
        writeScheduled(disk);
        site.write(BackupScope.SITE, OutputStream.nullOutputStream(), Actor.SYSTEM);
        assertThat(part.notifications).isEqualTo(2);
    }

    @Test
    void aPartDoesNotLearnOfASiteBackupOnTheHostsOwnDisk() throws IOException {
        syncContent();
        Notified part = new Notified();
        machine.backups.parts.add(part);
        Path file = machine.host.data().resolve("site.age");

        try (OutputStream out = Files.newOutputStream(file)) {
            site.writeFile(BackupScope.SITE, file, out, Actor.SYSTEM);
        }

        assertThat(file).isNotEmptyFile();
        assertThat(part.notifications).isZero();
        assertThat(site.isOnOtherDisk(Path.of("/dev/shm"))).isFalse();
    }

    @Test
    void anIncompleteBackupIsRepeatedOnceACompleteOneIsPossible(@TempDir Path disk) throws IOException {
        BackupDirectory directory = new BackupDirectory(disk, "series");
        BackupSettings.Values values = BackupSettings.Values.read(settings);
        String older = writeScheduled(disk);
        BackupPart lost = new Volumes(false);
        machine.backups.parts.add(lost);
        LastBackup incomplete = site.writer.write(BackupScope.SCHEDULED_SITE, directory, values, NEVER);
        assertThat(incomplete.problem()).contains("incomplete", "shop/data");

        assertThatThrownBy(() -> site.writer.write(BackupScope.REPEATED_SITE, directory, values, incomplete))
                .hasMessageContaining("unavailable");
        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(older, incomplete.file());
        assertThat(site.status().attempts()).extracting(BackupAttempt::state).containsOnly(BackupAttempt.State.WRITTEN);

        machine.backups.parts.remove(lost);
        machine.backups.parts.add(new Volumes(true));
        LastBackup complete = site.writer.write(BackupScope.REPEATED_SITE, directory, values, incomplete);
        assertThat(complete.problem()).isEmpty();
        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(older, incomplete.file(), complete.file());
    }

    @Test
    void aBackupThatOnlyHasToWaitHasNotFailed() {
        IOException busy = new RefusedException(BackupPart.BUSY, "A move is running");
        IOException lost = new RefusedException(Refusal.NOT_FOUND, "shop/data is unavailable");
        IOException full = new IOException("The disk is full");

        assertThat(NEVER.after(BackupScope.SCHEDULED_SITE, busy).problem()).isEmpty();
        LastBackup failed = NEVER.after(BackupScope.SCHEDULED_SITE, full);
        assertThat(failed.after(BackupScope.SCHEDULED_SITE, busy)).isEqualTo(failed);
        assertThat(NEVER.after(BackupScope.SCHEDULED_SITE, lost).problem()).contains("shop/data");
        assertThat(NEVER.after(BackupScope.REPEATED_SITE, lost).problem()).isEmpty();
        IOException damaged = new RefusedException(BackupReader.INVALID, "A chunk is damaged");
        assertThat(NEVER.after(BackupScope.REPEATED_SITE, damaged).problem()).contains("damaged");
        assertThat(NEVER.after(BackupScope.REPEATED_SITE, full).problem()).contains("The disk is full");
    }

    @Test
    void theTotalCountsOnlyThePartsInTheBackup() {
        machine.backups.parts.add(new Volumes(true));

        assertThat(machine.backups.parts.estimateSize(BackupScope.SITE)).isEqualTo(5000);
        assertThat(machine.backups.parts.estimateSize(BackupScope.CONTENT)).isZero();
    }
}
