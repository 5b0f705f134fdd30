package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowingConsumer;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.backup.RestorePlan;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostBackupsTest {
    private static final Actor ADMIN = new Actor("admin", "rest");
    private static final String CHUNK = "data/store/chunks/e3/" + Sha256.hex(new byte[0]);

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();

    @TempDir
    private Path folder;

    @AutoClose
    private Machine old;

    @AutoClose
    private Machine fresh;

    private final class Machine implements Closeable {
        final Path base;
        final TestIdentity identity = new TestIdentity();
        final MemoryAudit audit = new MemoryAudit(identity.id());
        final AtomicInteger restarts = new AtomicInteger();
        final LoopbackPeers peers;
        final HostBackups backups;

        Machine(String name) throws IOException {
            base = folder.resolve(name);
            Endpoint at = network.reserve();
            TestHost host = TestHost.linkable(name, Files.createDirectories(base.resolve("data")), at);
            MemoryTrust trust = new MemoryTrust(identity.trusted(at));
            peers = new LoopbackPeers(network.join(at, identity, trust), trust);
            peers.host(new ProtocolHandler() {
                @Override
                public String protocol() {
                    return "pair/1";
                }

                @Override
                public void handle(Channel channel) throws IOException {
                    channel.input().read();
                }
            });
            MemoryGroup group = new MemoryGroup(world, new Member(identity.id(), identity.key(), host.facts(), 0));
            backups = new HostBackups(host, group, peers, audit, Optional.of(restarts::incrementAndGet));
        }

        void write(String path, String text) throws IOException {
            Files.createDirectories(base.resolve(path).getParent());
            Files.writeString(base.resolve(path), text);
        }

        @Override
        public void close() throws IOException {
            peers.close();
        }
    }

    @BeforeEach
    void start() throws Exception {
        old = new Machine("old");
        fresh = new Machine("fresh");
        for (String path : List.of(
                "data/identity/host.key.copy",
                "data/identity/members.json.copy",
                "data/group/abc/raft/log",
                "data/cluster/role",
                "data/process/data/db",
                "data/identity/renew",
                "data/store/refs/abcd",
                "data/store/tmp/x",
                "etc/publishers/my key.pem",
                "etc/config.properties")) {
            old.write(path, path);
        }
        old.write(CHUNK, "");
        Files.write(
                old.base.resolve(BackupPaths.KEY), old.identity.certificate().getEncoded());
    }

    private byte[] backup(boolean content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        old.backups.write(content, out, ADMIN);
        return out.toByteArray();
    }

    private List<String> unpacked() throws IOException {
        Path files = fresh.base.resolve("data/restore/files");
        try (Stream<Path> all = Files.walk(files)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> files.relativize(file).toString())
                    .toList();
        }
    }

    private void assertRefused(byte[] backup, Refusal why) {
        assertThatThrownBy(() -> fresh.backups.restore(new ByteArrayInputStream(backup), ADMIN))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(why));
        assertThat(fresh.base.resolve("data")).isEmptyDirectory();
        assertThat(fresh.restarts).hasValue(0);
    }

    @Test
    void aRestoreUnpacksTheStateWithoutVotesAndRestarts() throws IOException {
        byte[] backup = backup(true);
        old.close();

        RestorePlan plan = fresh.backups.restore(new ByteArrayInputStream(backup), ADMIN);

        assertThat(plan.host()).isEqualTo(old.identity.id());
        assertThat(unpacked())
                .containsExactlyInAnyOrder(
                        "data/identity/host.key",
                        "data/identity/host.key.copy",
                        "data/group/current",
                        "data/cluster/restored",
                        "data/store/restored",
                        CHUNK,
                        "data/store/refs/abcd",
                        "etc/publishers/my key.pem");
        assertThat(fresh.base.resolve("data/restore/files/data/store/refs/abcd"))
                .hasContent("data/store/refs/abcd");
        assertThat(fresh.base.resolve("data/restore/ready")).exists();
        assertThat(fresh.restarts).hasValue(1);
    }

    @Test
    void contentMayBeLeftOut() throws IOException {
        byte[] backup = backup(false);
        old.close();

        RestorePlan plan = fresh.backups.restore(new ByteArrayInputStream(backup), ADMIN);

        assertThat(plan.effects()).anyMatch(effect -> effect.contains("no content"));
        assertThat(unpacked()).noneMatch(path -> path.contains("store/"));
    }

    @Test
    void aBackupOfAHostThatStillRunsIsRefused() throws IOException {
        assertRefused(backup(true), Refusal.ORIGINAL_RUNS);
    }

    @Test
    void aBackupThatIsCutOrChangedAnywhereIsRefused() throws IOException {
        byte[] whole = backup(true);
        old.close();

        for (int at = whole.length - 1; at >= 10; at -= at > whole.length - 9 ? 1 : 197) { // gzip checks no header
            assertRefused(Arrays.copyOf(whole, at), Refusal.BACKUP_INVALID);
        }
        whole[whole.length - 1500]++;
        assertRefused(whole, Refusal.BACKUP_INVALID);
        assertRefused("{\"settings\": {}}".getBytes(StandardCharsets.UTF_8), Refusal.BACKUP_INVALID);
    }

    @Test
    void aBackupThatAModuleCannotStartFromIsRefused() throws IOException {
        byte[] backup = backup(false);
        old.close();
        fresh.backups.checks = List.of((data, host) -> {
            assertThat(data.resolve("identity/host.key")).exists();
            assertThat(host).isEqualTo(old.identity.id());
            throw new IOException("junk");
        });

        assertRefused(backup, Refusal.BACKUP_INVALID);
    }

    @Test
    void aStateFileThatIsNotJsonIsRefused() throws Exception {
        for (String junk : List.of(
                "", "junk", "null", "[{}", "{} {}", "\0\0\0{\177\177\177\177", "[".repeat(100) + "]".repeat(100))) {
            assertRefused(
                    with(writer -> writer.add("data/ui/users.json", junk.getBytes(StandardCharsets.UTF_8))),
                    Refusal.BACKUP_INVALID);
        }
    }

    @Test
    void aDamagedChunkIsLeftOutAndReported() throws IOException {
        old.write(CHUNK, "flipped");
        byte[] backup = backup(true);
        old.close();

        RestorePlan done = fresh.backups.restore(new ByteArrayInputStream(backup), ADMIN);

        assertThat(unpacked()).doesNotContain(CHUNK);
        assertThat(done.effects())
                .hasSize(fresh.backups
                                .plan(new ByteArrayInputStream(backup))
                                .effects()
                                .size()
                        + 1);
    }

    @Test
    void backupsThatExpandBeyondTheirBudgetAreRefused() throws Exception {
        assertRefused(with(writer -> writer.add("data/ui/large", new byte[5 << 20])), Refusal.BACKUP_INVALID);
        byte[] zeros = new byte[4 << 20];
        assertRefused(
                with(writer -> {
                    for (int i = 0; i < 25; i++) {
                        writer.add("data/ui/" + i + ".tmp", zeros);
                    }
                }),
                Refusal.BACKUP_INVALID);
        assertRefused(
                with(writer -> {
                    for (int i = 0; i < 10_000; i++) {
                        writer.add("data/ui/" + i + ".tmp", new byte[0]);
                    }
                }),
                Refusal.BACKUP_INVALID);
    }

    @Test
    void manyEmptyGzipMembersDoNotOverflowTheStack() throws IOException {
        ByteArrayOutputStream empty = new ByteArrayOutputStream();
        new GZIPOutputStream(empty).close();

        assertRefused(
                empty.toString(StandardCharsets.ISO_8859_1).repeat(50_000).getBytes(StandardCharsets.ISO_8859_1),
                Refusal.BACKUP_INVALID);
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
                    try (BackupReader reader = new BackupReader(new ByteArrayInputStream(backup.toByteArray()))) {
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
                "data/identity/members.json/x",
                "data/releases/next",
                "etc/x.cfg",
                "etc/bowline.yaml/x")) {
            assertRefused(with(path), Refusal.BACKUP_INVALID);
        }
        fresh.backups.restore(new ByteArrayInputStream(with("data/ui/x")), ADMIN);
    }

    private BackupManifest manifest(List<Endpoint> endpoints) {
        return new BackupManifest(1, old.identity.id(), "x", Instant.EPOCH, "0.1.0", endpoints, 0, true, false, false);
    }

    private byte[] with(String path) throws Exception {
        return with(writer -> writer.add(path, new byte[1]));
    }

    /** A backup that is made by hand, with more files. */
    private byte[] with(ThrowingConsumer<BackupWriter> more) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (BackupWriter writer = new BackupWriter(out)) {
            writer.add(BackupManifest.FILE, Json.bytes(manifest(List.of())));
            writer.add(BackupPaths.KEY, old.identity.certificate().getEncoded());
            writer.add("data/group/current", new byte[1]);
            more.accept(writer);
            writer.finish();
        }
        return out.toByteArray();
    }
}
