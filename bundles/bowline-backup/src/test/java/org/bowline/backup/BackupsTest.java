package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.backup.Machine.IDENTITY;
import static org.bowline.backup.Machine.STORE;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowingConsumer;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.BackupPart.Kind;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.backup.Machine.Part;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
    private static final RestoreOptions PLAIN = new RestoreOptions(false, "", "");
    private static final Actor ADMIN = new Actor("admin", "rest");
    private static final String KEY = "data/identity/host.key";
    private static final String CHUNK = "data/store/chunks/e3/" + Sha256.hex(new byte[0]);

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();

    @TempDir
    private Path folder;

    @AutoClose
    private Machine old;

    @AutoClose
    private Machine fresh;

    private static final Part PLUGIN = new Part("hello", Kind.HOST);

    @BeforeEach
    void start() throws Exception {
        old = new Machine("old", folder, network, world);
        fresh = new Machine("fresh", folder, network, world);
        for (String path : List.of(
                "data/identity/host.key.copy",
                "data/identity/members.json.copy",
                "data/process/data/db",
                "data/identity/renew",
                "data/store/refs/abcd",
                "data/store/tmp/x",
                "etc/publishers/applications/my key.pem",
                "etc/bowline.yaml",
                "etc/config.properties")) {
            old.write(path, path);
        }
        old.write(CHUNK, "");
        Files.write(old.base.resolve(KEY), old.identity.certificate().getEncoded());
    }

    private byte[] backup(boolean content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        old.backups.write(content ? BackupScope.CONTENT : BackupScope.HOST, List.of(), out, ADMIN);
        return out.toByteArray();
    }

    private List<String> unpacked() throws IOException {
        Path files = fresh.base.resolve("data/staged/files");
        try (Stream<Path> all = Files.walk(files)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> files.relativize(file).toString())
                    .toList();
        }
    }

    private void assertRefused(byte[] backup, RefusalType reason) {
        assertThatThrownBy(() -> fresh.backups.restore(new ByteArrayInputStream(backup), PLAIN, Approval.ANY, ADMIN))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(reason));
        assertThat(fresh.base.resolve("data/staged")).doesNotExist();
        assertThat(fresh.restarts).hasValue(0);
    }

    @Test
    void aRestoreStagesWhatThePartsIncludeAndRestarts() throws IOException {
        byte[] backup = backup(true);
        old.close();

        StagedRestore staged = fresh.backups.restore(new ByteArrayInputStream(backup), PLAIN, Approval.ANY, ADMIN);

        assertThat(staged.host()).isEqualTo(old.identity.id());
        assertThat(unpacked())
                .containsExactlyInAnyOrder(
                        "data/identity/host.key",
                        "etc/bowline.yaml.restored",
                        CHUNK,
                        "data/store/refs/abcd",
                        "etc/publishers/applications/my key.pem");
        assertThat(fresh.base.resolve("data/staged/files/data/store/refs/abcd")).hasContent("data/store/refs/abcd");
        assertThat(fresh.base.resolve("data/staged/clear")).hasContent("data/identity\ndata/ui");
        assertThat(fresh.base.resolve("data/staged/ready")).exists();
        assertThat(fresh.restarts).hasValue(1);
    }

    @Test
    void contentMayBeLeftOut() throws IOException {
        byte[] backup = backup(false);
        old.close();

        Plan plan = fresh.backups.plan(new ByteArrayInputStream(backup), PLAIN);
        fresh.backups.restore(new ByteArrayInputStream(backup), PLAIN, Approval.of(plan), ADMIN);

        assertThat(plan.changes()).map(Plan.Change::what).anyMatch(effect -> effect.contains("no content"));
        assertThat(unpacked()).noneMatch(path -> path.contains("store/"));
    }

    @Test
    void aBackupOtherThanTheConfirmedOneIsRefused() throws IOException {
        byte[] shown = backup(true);
        byte[] other = backup(false);
        old.close();
        Approval approval = Approval.of(fresh.backups.plan(new ByteArrayInputStream(shown), PLAIN));

        assertThatThrownBy(() -> fresh.backups.restore(new ByteArrayInputStream(other), PLAIN, approval, ADMIN))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.PLAN_CHANGED));
        assertThat(fresh.restarts).hasValue(0);
    }

    @Test
    void aBackupOfARunningHostIsRefused() throws IOException {
        assertRefused(backup(true), Backups.ORIGINAL_RUNS);
    }

    @Test
    void aRestoreIsRefusedUntilTheWorkloadOfAFormerClusterHasStopped() throws IOException {
        byte[] backup = backup(true);
        old.close();
        Files.createFile(
                Files.createDirectories(fresh.base.resolve("data/cluster")).resolve("role"));

        assertRefused(backup, Refusal.HAS_WORKLOAD);
    }

    @Test
    void aTruncatedOrModifiedBackupIsRefused() throws IOException {
        byte[] whole = backup(true);
        old.close();

        for (int at = whole.length - 1; at >= 10; at -= at > whole.length - 9 ? 1 : 197) { // skip the gzip header
            assertRefused(Arrays.copyOf(whole, at), Backups.BACKUP_INVALID);
        }
        whole[whole.length - 1500]++;
        assertRefused(whole, Backups.BACKUP_INVALID);
        assertRefused("{\"settings\": {}}".getBytes(StandardCharsets.UTF_8), Backups.BACKUP_INVALID);
    }

    @Test
    void aBackupThatAModuleCannotStartFromIsRefused() throws IOException {
        old.backups.parts.remove(IDENTITY);
        AtomicFiles.deleteTree(old.base.resolve("data/identity"));
        byte[] backup = backup(false);
        old.close();

        assertRefused(backup, Backups.BACKUP_INVALID);
    }

    @Test
    void aPartIsBackedUpAndRestoredWithoutItsModule() throws Exception {
        old.backups.parts.add(PLUGIN);
        old.write("data/hello/greetings", "moin");
        old.start(IDENTITY, STORE); // the backup module is replaced too
        byte[] backup = backup(false);
        old.close();

        Plan plan = fresh.backups.plan(new ByteArrayInputStream(backup), PLAIN);
        fresh.backups.restore(new ByteArrayInputStream(backup), PLAIN, Approval.of(plan), ADMIN);

        assertThat(plan.changes()).map(Plan.Change::what).anyMatch(effect -> effect.contains("data/hello"));
        assertThat(unpacked()).contains("data/hello/greetings");
        assertThat(fresh.base.resolve("data/backup/parts.json")).content().contains("hello");
    }

    @Test
    void aPartWithoutItsModuleNeverReplacesADirectory() throws Exception {
        old.backups.parts.add(PLUGIN);
        fresh.write("data/hello/greetings", "own");
        byte[] backup = backup(false);
        old.close();

        assertRefused(backup, Backups.RESTORE_FAILED);
    }

    @Test
    void aBackupWithContentIsRefusedWhileTheContentModuleIsReplaced() throws IOException {
        old.backups.parts.remove(STORE);

        assertThatThrownBy(() -> backup(true))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.BEING_UPDATED));
        assertThat(backup(false)).isNotEmpty();
    }

    @Test
    void aBackupFailsIfARestoreWouldRefuseAFileForItsSize() throws IOException {
        old.write("data/ui/large", "x".repeat(5 << 20));

        assertThatThrownBy(() -> backup(false)).isInstanceOf(IOException.class).hasMessageContaining("data/ui/large");
    }

    @Test
    void aStateFileThatIsNotJsonIsRefused() throws Exception {
        for (String junk : List.of(
                "", "junk", "null", "[{}", "{} {}", "\0\0\0{\177\177\177\177", "[".repeat(100) + "]".repeat(100))) {
            assertRefused(
                    with(writer -> writer.add("data/ui/users.json", junk.getBytes(StandardCharsets.UTF_8))),
                    Backups.BACKUP_INVALID);
        }
    }

    @Test
    void verificationReportsADamagedChunk() throws IOException {
        assertThat(fresh.backups.verify(new ByteArrayInputStream(backup(true)), PLAIN))
                .isEmpty();
        old.write(CHUNK, "flipped");

        assertThat(fresh.backups.verify(new ByteArrayInputStream(backup(true)), PLAIN))
                .singleElement()
                .asString()
                .contains("Damaged content chunks: 1");
    }

    @Test
    void aDryRunWarnsOfADamagedChunkAndCanStillBeConfirmed() throws IOException {
        old.write(CHUNK, "flipped");
        byte[] backup = backup(true);
        old.close();
        Plan plan = fresh.backups.plan(new ByteArrayInputStream(backup), PLAIN);

        Plan verified = fresh.backups.verify(new ByteArrayInputStream(backup), PLAIN, plan);

        assertThat(verified.warnings()).last().asString().contains("Damaged content chunks: 1");
        assertThat(verified.fingerprint()).isEqualTo(plan.fingerprint());
    }

    @Test
    void aDamagedChunkIsLeftOutAndReported() throws IOException {
        old.write(CHUNK, "flipped");
        byte[] backup = backup(true);
        old.close();

        StagedRestore done = fresh.backups.restore(new ByteArrayInputStream(backup), PLAIN, Approval.ANY, ADMIN);

        assertThat(unpacked()).doesNotContain(CHUNK);
        assertThat(done.warnings()).hasSize(1);
    }

    @Test
    void backupsThatExpandBeyondTheirBudgetAreRefused() throws Exception {
        assertRefused(with(writer -> writer.add("data/ui/large", new byte[5 << 20])), Backups.BACKUP_INVALID);
        byte[] zeros = new byte[4 << 20];
        assertRefused(
                with(writer -> {
                    for (int i = 0; i < 25; i++) {
                        writer.add("data/ui/" + i + ".tmp", zeros);
                    }
                }),
                Backups.BACKUP_INVALID);
        assertRefused(
                with(writer -> {
                    for (int i = 0; i < 10_000; i++) {
                        writer.add("data/ui/" + i + ".tmp", new byte[0]);
                    }
                }),
                Backups.BACKUP_INVALID);
    }

    @Test
    void manyEmptyGzipMembersDoNotOverflowTheStack() throws IOException {
        ByteArrayOutputStream empty = new ByteArrayOutputStream();
        new GZIPOutputStream(empty).close();

        assertRefused(
                empty.toString(StandardCharsets.ISO_8859_1).repeat(50_000).getBytes(StandardCharsets.ISO_8859_1),
                Backups.BACKUP_INVALID);
    }

    @Test
    void anyManifest() {
        Fuzz.feed(
                json -> {
                    ByteArrayOutputStream backup = new ByteArrayOutputStream();
                    try (BackupWriter writer = new BackupWriter(backup)) {
                        writer.add(BackupManifest.FILE, json);
                        writer.finish();
                    }
                    try (BackupReader reader = new BackupReader(new ByteArrayInputStream(backup.toByteArray()), "")) {
                        return reader.manifest();
                    }
                },
                Json.bytes(manifest(List.of(new Endpoint("tls", "192.0.2.7", 5082)))));
    }

    @Test
    void aBackupCannotWriteElsewhere() throws Exception {
        for (String path : List.of(
                "../x",
                "/tmp/x",
                "data/ui/../../x",
                "data/ui/..",
                "data/releases/next",
                "etc/x.cfg",
                "etc/bowline.yaml/x")) {
            assertRefused(with(path), Backups.BACKUP_INVALID);
        }
        fresh.backups.restore(
                new ByteArrayInputStream(with("data/identity/members.json/x")), PLAIN, Approval.ANY, ADMIN);
        assertThat(unpacked()).containsExactly(KEY);
    }

    private BackupManifest manifest(List<Endpoint> endpoints) {
        return new BackupManifest(
                1,
                old.identity.id(),
                "x",
                Instant.EPOCH,
                "0.1.0",
                endpoints,
                0,
                true,
                false,
                false,
                List.of("identity", "ui"),
                null);
    }

    private byte[] with(String path) throws Exception {
        return with(writer -> writer.add(path, new byte[1]));
    }

    /** Returns a hand-crafted backup with additional files. */
    private byte[] with(ThrowingConsumer<BackupWriter> more) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (BackupWriter writer = new BackupWriter(out)) {
            writer.add(BackupManifest.FILE, Json.bytes(manifest(List.of())));
            writer.add(KEY, old.identity.certificate().getEncoded());
            more.accept(writer);
            writer.finish();
        }
        return out.toByteArray();
    }
}
