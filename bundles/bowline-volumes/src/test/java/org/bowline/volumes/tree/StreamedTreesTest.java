package org.bowline.volumes.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.identity.BackupPart;
import org.bowline.content.store.PrivateChunkStores;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamedTreesTest {
    @TempDir
    Path directory;

    @AutoClose
    ChunkStore store;

    @BeforeEach
    void open() throws IOException {
        store = new PrivateChunkStores().open(directory.resolve("store"), () -> Long.MAX_VALUE);
    }

    private Digest tree(int files) throws IOException {
        TestTree tree = new TestTree(store);
        for (int i = 0; i < files; i++) {
            tree.file("/%05d".formatted(i), "row " + i % 700);
        }
        return tree.finish();
    }

    private List<byte[]> backUp(List<Digest> roots) throws IOException {
        List<byte[]> chunks = new ArrayList<>();
        ChunkFiles.write(store, roots, new BackupPart.Archive() {
            @Override
            public void copy(String path) {
                throw new AssertionError("copied " + path);
            }

            @Override
            public void add(String path, byte[] bytes) throws IOException {
                ChunkFiles.read(new ByteArrayInputStream(bytes), chunks::add);
            }
        });
        return chunks;
    }

    private void verify(List<byte[]> chunks, List<Digest> roots) throws IOException {
        try (StreamedTrees trees = new StreamedTrees(directory)) {
            roots.forEach(root -> trees.expect(TestTree.CODEC, root));
            for (byte[] chunk : chunks) {
                trees.add(chunk);
            }
            for (Digest root : roots) {
                trees.verify(TestTree.CODEC, root);
            }
        }
    }

    @Test
    void treesThatSharePagesAndBlocksAreComplete() throws IOException {
        List<Digest> roots = List.of(tree(3000), tree(3001), tree(3000), tree(0));

        verify(backUp(roots), roots);

        StreamedTrees.check(store, TestTree.CODEC, roots.get(0), directory);
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void anyMissingOrDamagedChunkIsFound() throws IOException {
        List<Digest> roots = List.of(tree(80));
        List<byte[]> chunks = backUp(roots);
        assertThat(chunks).hasSizeGreaterThan(82);

        for (int i = 0; i < chunks.size(); i++) {
            List<byte[]> changed = new ArrayList<>(chunks);
            byte[] chunk = changed.remove(i).clone();
            assertThatThrownBy(() -> verify(changed, roots)).hasMessageContaining("missing");
            chunk[chunk.length - 1] ^= 1;
            changed.add(i, chunk);
            assertThatThrownBy(() -> verify(changed, roots)).isInstanceOf(IOException.class);
        }
    }
}
