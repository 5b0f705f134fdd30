package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWalk;
import org.bowline.volumes.tree.TreeWriter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkProtocolTest {
    @AutoClose
    ChunkStore source;

    @AutoClose
    ChunkStore target;

    private Digest root;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        source = new PrivateChunkStores().open(directory.resolve("source"), () -> Long.MAX_VALUE);
        target = new PrivateChunkStores().open(directory.resolve("target"), () -> Long.MAX_VALUE);
        root = new TreeWriter(source, TestTree.CODEC).finish();
    }

    private byte[] serve(Set<Digest> allowed) {
        byte[] request = ByteBuffer.allocate(36)
                .putInt(1)
                .put(HexFormat.of().parseHex(root.hex()))
                .array();
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        assertThatThrownBy(() -> ChunkProtocol.serve(
                        new ScriptedChannel(new ByteArrayInputStream(request), response), source, allowed))
                .isInstanceOf(EOFException.class);
        return response.toByteArray();
    }

    private void fetch(byte[] response) throws IOException {
        ChunkProtocol.fetch(new ScriptedChannel(new ByteArrayInputStream(response)), target, root, () -> {});
    }

    @Test
    void aNodeGetsOnlyTheSnapshotsThatAreAssignedToIt() throws IOException {
        fetch(serve(Set.of()));
        assertThat(TreeWalk.isComplete(target, root)).isFalse();
        fetch(serve(Set.of(root)));
        assertThat(TreeWalk.isComplete(target, root)).isTrue();
    }

    @Test
    void nothingOfAnAlteredResponseIsStored() throws IOException {
        long used = target.space().used();
        for (int at = 0; at < serve(Set.of(root)).length; at++) {
            byte[] response = serve(Set.of(root));
            response[at] ^= 0x41;
            assertThatThrownBy(() -> fetch(response)).isInstanceOf(IOException.class);
        }
        assertThat(target.space().used()).isEqualTo(used);
    }
}
