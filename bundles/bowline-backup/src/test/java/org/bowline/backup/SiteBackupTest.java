package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.operation.Operation;
import org.bowline.api.plan.Approval;
import org.bowline.base.process.FileTree;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteBackupTest {
    private static final Actor ADMIN = new Actor("admin", "rest");
    private static final BackupPart VOLUMES = new Machine.Part("volumes", BackupPart.Kind.SITE);

    @TempDir
    private Path folder;

    @AutoClose
    private Machine old;

    @AutoClose
    private Machine fresh;

    private BackupKey key;
    private byte[] backup;

    @BeforeEach
    void backUp() throws Exception {
        LoopbackNetwork network = new LoopbackNetwork();
        old = new Machine("old", folder, network, new MemoryGroup.World());
        fresh = new Machine("fresh", folder, network, new MemoryGroup.World());
        old.write("data/identity/host.key", "key");
        old.write("data/volumes/rows", "secret".repeat(30_000));
        old.backups.parts.add(VOLUMES);
        fresh.backups.parts.add(VOLUMES);
        key = Age.generate();
        backup = write(BackupScope.SITE, Age.generate().publicKey(), key.publicKey());
        old.close();
    }

    private byte[] write(BackupScope scope, String... keys) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        old.backups.write(scope, List.of(keys), out, ADMIN);
        return out.toByteArray();
    }

    /** Delivers the file in small pieces, as a network does. */
    private void restore(byte[] file, boolean site, String privateKey) throws IOException {
        InputStream in = new FilterInputStream(new ByteArrayInputStream(file)) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return super.read(bytes, offset, Math.min(length, 100));
            }

            @Override
            public int available() {
                return 0;
            }
        };
        fresh.backups.restore(in, new RestoreOptions(site, privateKey, ""), Approval.ANY, ADMIN);
    }

    private void assertRefused(Audit.Work work, RefusalType... reasons) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isIn(List.of(reasons)));
        assertThat(fresh.base.resolve("data/staged")).doesNotExist();
    }

    @Test
    void anyOneKeyRestoresTheSite() throws IOException {
        assertThat(new String(backup, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        restore(backup, true, "# a comment\n" + key.privateKey());
        assertThat(fresh.base.resolve("data/staged/files/data/volumes/rows"))
                .hasSameBinaryContentAs(old.base.resolve("data/volumes/rows"));
        TestHost restarted = TestHost.linkable("old", fresh.base.resolve("data/staged/files/data"));
        assertThat(new SiteRestoreLog(restarted, old.identity).operations())
                .extracting(Operation::status)
                .containsExactly(Operation.Status.IN_PROGRESS);
        assertThat(new SiteRestoreLog(restarted, old.identity).all())
                .allMatch(run -> run.state().manual() != null);
    }

    @Test
    void aScheduledBackupIsNotTakenForAManualOne() throws IOException {
        InputStream scheduled = new ByteArrayInputStream(write(BackupScope.SCHEDULED_SITE, key.publicKey()));

        try (BackupReader reader = new BackupReader(scheduled, key.privateKey())) {
            assertThat(reader.manifest().asManual()).isEmpty();
        }
    }

    @Test
    void restoringOneHostNeverRevertsTheCluster() throws IOException {
        restore(backup, false, key.privateKey());
        assertThat(FileTree.children(fresh.base.resolve("data/staged/files/data")))
                .singleElement()
                .asString()
                .endsWith("identity");
    }

    /** Fails the given calls. It counts the preparation, and the moments before and after its file is added. */
    private record FailingPart(Set<Integer> failing, IOException failure, AtomicInteger calls) implements BackupPart {
        @Override
        public String directory() {
            return "volumes";
        }

        @Override
        public Kind kind() {
            return Kind.SITE;
        }

        @Override
        public boolean includes(String path) {
            return true;
        }

        @Override
        public void prepareBackup() throws IOException {
            count();
        }

        @Override
        public void write(Path directory, Archive archive) throws IOException {
            count();
            archive.copy("rows");
            count();
        }

        @Override
        public Optional<Verifier> verifier() {
            return Optional.of(new Verifier() {
                private String seen = "";

                @Override
                public void add(String path, InputStream content) throws IOException {
                    seen = path + "=" + new String(content.readNBytes(6), StandardCharsets.UTF_8);
                }

                @Override
                public void verify() throws IOException {
                    throw new IOException(seen);
                }

                @Override
                public void close() {
                    calls.incrementAndGet();
                }
            });
        }

        @Override
        public List<String> prepareIncompleteBackup() {
            return Collections.nCopies(5000, "A volume is missing.");
        }

        private void count() throws IOException {
            if (failing.contains(calls.incrementAndGet())) {
                throw failure;
            }
        }
    }

    private byte[] writeWithFailures(RefusalType refusal, Integer... calls) throws Exception {
        old.start(
                Machine.IDENTITY,
                new FailingPart(Set.of(calls), new RefusedException(refusal, "Down"), new AtomicInteger()));
        return write(BackupScope.SITE, key.publicKey());
    }

    @Test
    void aBriefOutageIsRetriedUnlessAFileWouldBeAddedTwice() throws Exception {
        assertThatThrownBy(() -> writeWithFailures(Refusal.NOT_FOUND, 1)).hasMessageContaining("Down");
        assertThatThrownBy(() -> writeWithFailures(Refusal.STARTING, 3)).hasMessageContaining("Down");

        restore(writeWithFailures(Refusal.STARTING, 1, 3), true, key.privateKey());

        assertThat(fresh.base.resolve("data/staged/files/data/volumes/rows")).exists();
    }

    @Test
    void aBackupIsVerifiedOnlyIfItsModulesAcceptTheirFiles() {
        Audit.Work verify = () ->
                fresh.backups.verify(new ByteArrayInputStream(backup), new RestoreOptions(true, key.privateKey(), ""));
        fresh.backups.parts.remove(VOLUMES);
        assertRefused(verify, Refusal.BEING_UPDATED);

        AtomicInteger closed = new AtomicInteger();
        fresh.backups.parts.add(new FailingPart(Set.of(), new IOException(), closed));
        assertThatThrownBy(verify::run).hasMessageContaining("rows=secret");
        assertThat(closed).hasValue(1);
    }

    @Test
    void anIncompleteBackupNamesItsGapsBeforeARestore() throws Exception {
        assertThatThrownBy(() -> writeWithFailures(Refusal.NOT_FOUND, 1, 2)).hasMessageContaining("Down");

        byte[] incomplete = write(BackupScope.AVAILABLE_SITE, key.publicKey());

        RestoreOptions options = new RestoreOptions(true, key.privateKey(), "");
        assertThat(fresh.backups
                        .plan(new ByteArrayInputStream(incomplete), options)
                        .warnings())
                .contains("A volume is missing.", "4980 more are missing or outdated.");
        assertThat(fresh.backups.verify(new ByteArrayInputStream(incomplete), options))
                .isNotEmpty();
    }

    @Test
    void thePlanForANewVirtualIpMentionsTheAddressPool() throws Exception {
        byte[] backup = write(BackupScope.SITE, key.publicKey());
        RestoreOptions options = new RestoreOptions(true, key.privateKey(), "127.0.0.100");

        assertThat(fresh.backups.plan(new ByteArrayInputStream(backup), options).changes())
                .anyMatch(change -> change.toString().contains("address pool"));
    }

    @Test
    void incompleteBackupsNeverExpireTheLastCompleteOne(@TempDir Path disk) throws IOException {
        BackupDirectory directory = new BackupDirectory(disk, "group");
        String complete =
                directory.add(1, false, out -> out.write(1), in -> List.of()).name();
        directory.add(1, false, out -> out.write(1), in -> List.of("gap"));
        String incomplete = directory
                .add(1, false, out -> out.write(1), in -> List.of("gap"))
                .name();
        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(complete, incomplete);

        String next =
                directory.add(1, false, out -> out.write(1), in -> List.of()).name();
        assertThat(disk.toFile().list()).containsExactly(next);
    }

    @Test
    void repeatingAnIncompleteBackupExpiresNothing(@TempDir Path disk) throws IOException {
        BackupDirectory directory = new BackupDirectory(disk, "group");
        directory.add(1, false, out -> out.write(1), in -> List.of());
        directory.add(1, false, out -> out.write(1), in -> List.of("gap"));

        assertThatThrownBy(() -> directory.add(1, true, out -> out.write(1), in -> List.of("gap")))
                .hasMessageContaining("still incomplete");
        assertThat(disk.toFile().list()).hasSize(2);

        directory.add(1, true, out -> out.write(1), in -> List.of());
        assertThat(disk.toFile().list()).hasSize(3);
    }

    @Test
    void wrongKeysAreRefused() throws IOException {
        for (String wrong :
                List.of("", key.publicKey(), Age.generate().privateKey(), "AGE-SECRET-KEY-1" + "Q".repeat(58))) {
            assertRefused(() -> restore(backup, true, wrong), Age.WRONG_KEY);
        }
        assertThat(List.of("", "age1", "é", key.privateKey(), key.publicKey() + "q"))
                .noneMatch(Age::isRecipient);
    }

    @Test
    void damagedAndTruncatedFilesAreRefused() {
        int payload = new String(backup, StandardCharsets.ISO_8859_1).indexOf("---") + 64;
        for (int at : List.of(
                5,
                21,
                40,
                150,
                payload - 30,
                payload - 3,
                payload,
                payload + 3,
                payload + 65552,
                payload + 65555,
                backup.length - 1)) {
            byte[] damaged = backup.clone();
            damaged[at] ^= 1;
            assertRefused(() -> restore(damaged, true, key.privateKey()), Backups.BACKUP_INVALID, Age.WRONG_KEY);
            assertRefused(() -> restore(Arrays.copyOf(backup, at), true, key.privateKey()), Backups.BACKUP_INVALID);
        }
    }

    @Test
    void aSiteBackupIsNeverUnencryptedOrIncomplete() {
        assertRefused(() -> write(BackupScope.SITE), Backups.NO_KEY);
        assertRefused(() -> restore(write(BackupScope.CONTENT), true, ""), Backups.RESTORE_FAILED);
        old.backups.parts.remove(VOLUMES);
        assertRefused(() -> write(BackupScope.SITE, key.publicKey()), Refusal.BEING_UPDATED);
    }

    @Test
    void retentionDeletesOnlyItsOwnFilesAndOnlyAfterASuccess(@TempDir Path disk) throws IOException {
        BackupDirectory directory = new BackupDirectory(disk, "group");
        String foreign = new BackupDirectory(disk, "other")
                .add(1, false, out -> out.write(1), in -> List.of())
                .name();
        directory.add(2, false, out -> out.write(1), in -> List.of());
        String second =
                directory.add(2, false, out -> out.write(1), in -> List.of()).name();
        String third =
                directory.add(2, false, out -> out.write(1), in -> List.of()).name();

        assertThatThrownBy(() -> directory.add(
                        1,
                        false,
                        out -> {
                            throw new IOException("full");
                        },
                        in -> List.of()))
                .hasMessage("full");
        RestoreOptions options = new RestoreOptions(true, key.privateKey(), "");
        assertRefused(
                () -> directory.add(
                        1,
                        false,
                        out -> out.write(backup, 0, backup.length - 1),
                        in -> fresh.backups.verify(in, options)),
                Backups.BACKUP_INVALID);
        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(foreign, second, third);
        assertThatThrownBy(() -> directory.requireOtherDisk(folder)).hasMessageContaining("mounted");
    }
}
