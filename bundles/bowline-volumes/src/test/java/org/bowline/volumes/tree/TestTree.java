package org.bowline.volumes.tree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.keys.VolumeKey;

/** Builds trees without a volume. Add entries in the order of their paths. */
public final class TestTree {
    /** All hosts of a test site have this key. */
    public static final MasterKey MASTER = MasterKey.random();

    public static final VolumeKey KEY = MASTER.derive("shop/data", new HostId("a".repeat(HostId.LENGTH)));
    public static final ChunkCodec CODEC = new ChunkCodec(KEY);

    private final ChunkStore store;
    private final TreeWriter out;

    public TestTree(ChunkStore store) throws IOException {
        this.store = store;
        out = new TreeWriter(store, CODEC);
        directory("");
    }

    public TestTree directory(String path) throws IOException {
        return entry(path, FileStatus.DIRECTORY, 0);
    }

    public TestTree file(String path, String text) throws IOException {
        return entry(path, FileStatus.REGULAR, text.length()).block(0, text);
    }

    /** @param path starts with a slash, and has one byte per character */
    public TestTree entry(String path, int type, long size) throws IOException {
        FileStatus status = new FileStatus(type | 0640, 70, 70, size, 0, 0, 0, false, false);
        out.add(new FileEntry(path.replace('/', FileEntry.SEPARATOR), status, "", Map.of()));
        return this;
    }

    public TestTree block(long index, String text) throws IOException {
        byte[] data = text.getBytes(StandardCharsets.US_ASCII);
        out.add(new Block(index, CODEC.storeBlock(store, data, data.length), new byte[0]));
        return this;
    }

    public Digest finish() throws IOException {
        return out.finish();
    }
}
