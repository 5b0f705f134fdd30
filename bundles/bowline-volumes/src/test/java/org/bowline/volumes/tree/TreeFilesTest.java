package org.bowline.volumes.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.volumes.control.Fixtures.assertRefused;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.identity.HostId;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.keys.VolumeKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeFilesTest {
    @TempDir
    Path directory;

    @AutoClose
    ChunkStore store;

    @BeforeEach
    void open() throws IOException {
        store = new PrivateChunkStores().open(directory.resolve("store"), () -> Long.MAX_VALUE);
    }

    private TreeFiles files(TestTree tree) throws IOException {
        return new TreeFiles(store::read, TestTree.CODEC, tree.finish());
    }

    private static String read(TreeFiles files, String path) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        files.copy(path, out);
        return out.toString(StandardCharsets.US_ASCII);
    }

    @Test
    void listsOneDirectoryInPages() throws IOException {
        TreeFiles files = files(new TestTree(store)
                .directory("/a")
                .directory("/a/b")
                .file("/a/b/deep", "1")
                .file("/a/c", "2")
                .file("/ab", "3"));

        assertThat(files.list("/", "", 9)).extracting(SnapshotFile::name).containsExactly("a", "ab");
        assertThat(files.list("a/", "", 1)).extracting(SnapshotFile::name).containsExactly("b");
        assertThat(files.list("a", "b", 9))
                .containsExactly(new SnapshotFile("c", SnapshotFile.Type.FILE, 1, "0640", "70:70", Instant.EPOCH, ""));
        assertThat(files.list("ab", "", 9)).extracting(SnapshotFile::name).containsExactly("ab");
    }

    @Test
    void aFileHasZerosInItsHolesAndEndsAtItsSize() throws IOException {
        TreeFiles files = files(new TestTree(store)
                .entry("/short", FileStatus.REGULAR, 2)
                .block(0, "abcd")
                .entry("/sparse", FileStatus.REGULAR, 3L * Block.SIZE)
                .block(2, "x"));

        assertThat(read(files, "short")).isEqualTo("ab");
        assertThat(read(files, "sparse")).isEqualTo("\0".repeat(2 * Block.SIZE) + "x" + "\0".repeat(Block.SIZE - 1));
    }

    @Test
    void everyListedNameCanBePrintedAndRead() throws IOException {
        TreeFiles files = files(new TestTree(store)
                .file("/\033$", "0")
                .file("/\\x41", "1")
                .file("/\303\244", "2")
                .file("/\344", "3"));

        List<SnapshotFile> listed = files.list("", "", 9);

        assertThat(listed).extracting(SnapshotFile::name).containsExactly("\\x1b$", "\\x5cx41", "\u00e4", "\\xe4");
        for (int i = 0; i < listed.size(); i++) {
            assertThat(read(files, listed.get(i).name())).isEqualTo(Integer.toString(i));
        }
    }

    @Test
    void onlyRegularFilesCanBeRead() throws IOException {
        TreeFiles files = files(new TestTree(store).entry("/link", FileStatus.SYMLINK, 0));

        assertRefused(Refusal.REQUEST_INVALID, () -> read(files, "link"));
        assertRefused(Refusal.REQUEST_INVALID, () -> read(files, "/"));
        assertRefused(Refusal.NOT_FOUND, () -> read(files, "link/passwd"));
        assertRefused(Refusal.NOT_FOUND, () -> read(files, "../link"));
    }

    @Test
    void aTreeThatCouldNotBeRestoredSafelyIsRejected() throws IOException {
        List<TestTree> trees = List.of(
                new TestTree(store).directory("/.."),
                new TestTree(store).file("beside-the-root", "x"),
                new TestTree(store).entry("/link", FileStatus.SYMLINK, 0).file("/link/passwd", "x"),
                new TestTree(store).entry("/disk", 0060000, 0),
                new TestTree(store).entry("/negative", FileStatus.REGULAR, -1),
                new TestTree(store).file("/twice", "x").block(0, "y"),
                new TestTree(store).file("/beyond", "x").block(1, "y"));

        for (TestTree tree : trees) {
            assertThatThrownBy(() -> files(tree).list("", "", 9)).isInstanceOf(MalformedTreeException.class);
        }
    }

    @Test
    void chunksRevealNeitherNamesNorDataAndNeedTheKeyOfTheirClaimAndHost() throws IOException {
        Digest root = new TestTree(store).file("/payroll", "salaries").finish();
        List<Digest> chunks = new ArrayList<>();
        new TreeWalk(store, chunks::addAll).walk(root);
        KeyId own = TestTree.KEY.id();
        List<VolumeKey> others = List.of(
                TestTree.MASTER.derive("shop/log", own.host()),
                TestTree.MASTER.derive(own.claim(), new HostId("b".repeat(HostId.LENGTH))),
                MasterKey.random().derive(own.claim(), own.host()));

        assertThat(new TestTree(store).file("/payroll", "salaries").finish()).isEqualTo(root);
        assertThat(chunks).hasSizeGreaterThan(1);
        for (Digest chunk : chunks) {
            assertThat(store.read(chunk).orElseThrow())
                    .asString(StandardCharsets.ISO_8859_1)
                    .doesNotContain("payroll", "salaries");
        }
        for (VolumeKey other : others) {
            assertThatThrownBy(() -> new TreeReader(store, new ChunkCodec(other), root))
                    .isInstanceOf(MalformedTreeException.class);
        }
    }
}
