package org.bowline.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.cli.release.Offline;
import org.bowline.volumes.keys.AesSiv;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes backups as backup-format.md describes them, without the modules' writers, so it also checks that page. */
class ReadBackupTest {
    private static final String HOST = "a".repeat(26);
    private static final byte[] MASTER = new byte[32];
    private static final String KEYS = "data/snapshots-backup/keys.json";
    private static final String CHUNKS = "data/snapshots-backup/1.chunks";

    @TempDir
    Path directory;

    private final Map<String, byte[]> members = new LinkedHashMap<>();
    private final byte[] rows = new byte[200_000];
    private KeyPair key;
    private Path backup;
    private Path output;

    @BeforeEach
    void createABackup() throws Exception {
        backup = directory.resolve("backup");
        output = directory.resolve("rows");
        key = newKey();
        new Random(1).nextBytes(rows);
        byte[] block = chunk(new byte[] {0}, rows);
        ByteBuffer header = ByteBuffer.allocate(36).put((byte) 2).put((byte) 0).putShort((short) 1);
        header.put(Sha256.digest().digest(block));
        ByteBuffer page = ByteBuffer.allocate(1000);
        entry(page, "", 0040755, 0);
        entry(page, "\0db", 0040700, 0);
        entry(page, "\0db\0rows", 0100600, rows.length);
        page.put((byte) 0).putLong(0);
        byte[] root = chunk(header.array(), Arrays.copyOf(page.array(), page.position()));

        put("backup.json", """
                {"format": 1, "host": "%s", "name": "edge-1", "time": "2026-01-02T00:00:00Z", "version": "0.1.0",
                 "endpoints": [], "parts": [], "site": {"parts": [], "hosts": [], "virtualIp": ""}}
                """.formatted(HOST));
        putKey(MASTER);
        put("data/snapshots-backup/snapshots.json", """
                [{"name": "first", "holders": {}, "source": {"claim": "shop/data", "volume": "pvc-1", "host": "%s"},
                  "contents": {"root": "sha256:%s", "time": "2026-01-01T00:00:00Z", "bytes": 200000,
                               "key": {"master": "%s", "claim": "shop/data", "host": "%1$s"}}}]
                """.formatted(
                        HOST, Sha256.hex(root), Sha256.hex(MASTER).substring(0, 32)));
        members.put("data/snapshots-backup/0.chunks", withLength(root));
        members.put(CHUNKS, withLength(block));
        members.put("data/store/objects/" + Sha256.hex(rows), rows);
        write();
    }

    private KeyPair newKey() throws Exception {
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        Files.writeString(directory.resolve("key"), pair.getPrivate().toString());
        return pair;
    }

    private static void entry(ByteBuffer page, String path, int mode, long size) {
        page.put((byte) 255).putInt(path.length()).put(path.getBytes(StandardCharsets.UTF_8));
        page.putInt(mode).putInt(70).putInt(71).putLong(size);
        page.put(new byte[3 * 8 + 2 + 4 + 4]); // times, inode, flags, link target and attributes
    }

    private static byte[] chunk(byte[] header, byte[] data) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA512");
        mac.init(new SecretKeySpec(MASTER, mac.getAlgorithm()));
        byte[] volumeKey = mac.doFinal(("bowline-volume " + HOST + " shop/data").getBytes(StandardCharsets.UTF_8));
        byte[] frame = Zstd.compress(data);
        return new AesSiv(volumeKey).encrypt(header, frame, frame.length);
    }

    private void putKey(byte[] master) {
        put(KEYS, "[{\"secret\": \"%s\"}]".formatted(HexFormat.of().formatHex(master)));
    }

    private static byte[] withLength(byte[] chunk) {
        return ByteBuffer.allocate(4 + chunk.length)
                .putInt(chunk.length)
                .put(chunk)
                .array();
    }

    private void put(String path, String text) {
        members.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private void write() throws Exception {
        var recipient = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(
                key.getPublic().toString());
        var encrypted = new StandardEncryptingChannelFactory()
                .newEncryptingChannel(Channels.newChannel(Files.newOutputStream(backup)), List.of(recipient));
        try (OutputStream tar = new GZIPOutputStream(Channels.newOutputStream(encrypted))) {
            for (var member : members.entrySet()) {
                tar.write(TarHeader.of(member.getKey(), member.getValue().length));
                tar.write(member.getValue());
                tar.write(new byte[TarHeader.padding(member.getValue().length)]);
            }
            tar.write(new byte[2 * TarHeader.BLOCK]);
        }
    }

    private String run(int expectedCode, String action, Object... more) {
        List<String> words = Stream.concat(
                        Stream.of("backup", action, backup, "--key", directory.resolve("key")), Stream.of(more))
                .map(Object::toString)
                .toList();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = Offline.run(words, out, out, (command, stream) -> {
                    throw new AssertionError("contacted an agent");
                })
                .orElseThrow();
        assertThat(code).as("%s", printed).isEqualTo(expectedCode);
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void verifiesListsAndExtractsWithOnlyTheKey() {
        assertThat(run(0, "verify")).contains("site backup is intact", "edge-1", "shop/data");
        assertThat(run(0, "list")).contains("shop/data: 200000 bytes");
        assertThat(run(0, "list", "shop/data", "db"))
                .isEqualToNormalizingWhitespace("0600 70:71 200000 1970-01-01T00:00:00Z /db/rows");

        run(0, "extract", "shop/data", "db/rows", "-o", output);

        assertThat(output).hasBinaryContent(rows);
        assertThat(run(5, "extract", "shop/data", "db/rows", "-o", output)).contains("already exists");
    }

    @Test
    void findsAChunkThatWasDamagedBeforeItWasEncrypted() throws Exception {
        members.get(CHUNKS)[1000] ^= 1;
        write();

        assertThat(run(5, "verify")).contains("shop/data", "/db/rows");
        assertThat(run(1, "extract", "shop/data", "db/rows", "-o", output)).contains("missing");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("backup", "key");
    }

    @Test
    void findsDamagedContentAndAMissingIndex() throws Exception {
        members.remove("data/snapshots-backup/snapshots.json");
        write();
        assertThat(run(5, "verify")).contains("snapshots.json");

        rows[0] ^= 1;
        write();
        assertThat(run(5, "verify")).contains("data/store/objects");
    }

    @Test
    void findsTruncationAnywhere() throws Exception {
        byte[] whole = Files.readAllBytes(backup);
        for (int length : List.of(0, 50, 100_000, whole.length - 1)) {
            Files.write(backup, Arrays.copyOf(whole, length));
            assertThat(run(5, "verify")).containsAnyOf("truncated", "damaged");
        }
    }

    @Test
    void explainsMistakes() throws Exception {
        assertThat(run(4, "list", "wiki/data")).contains("wiki/data");
        assertThat(run(4, "list", "shop/data", "absent")).contains("/absent");
        assertThat(run(5, "extract", "shop/data", "db", "-o", output)).contains("not a regular file");
        assertThat(run(2, "extract", "shop/data", "db/rows")).contains("--output");
        newKey();
        assertThat(run(5, "verify")).contains("another key");
    }

    @Test
    void findsThatTheKeyOfASnapshotIsWrongOrMissing() throws Exception {
        putKey(Arrays.copyOf(rows, MASTER.length));
        write();
        assertThat(run(5, "verify")).contains("shop/data", "keys.json");

        members.remove(KEYS);
        write();
        assertThat(run(5, "verify")).contains("shop/data", "keys.json");
    }
}
