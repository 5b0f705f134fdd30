package org.bowline.volumes.tree;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;

/**
 * Writes a tree in constant memory. The boundaries of pages depend on their content, so adding a file changes only one
 * page on each level. Not thread-safe.
 */
public final class TreeWriter {
    private static final int AVERAGE_CHILDREN = 32;
    private static final int MAX_RECORDS = 64 << 10; // bytes; the last entry of a page may exceed it

    private final ChunkStore store;
    private final ChunkCodec codec;
    private final ByteBuffer records = ByteBuffer.allocate(Block.SIZE);
    private final List<List<byte[]>> children = new ArrayList<>(List.of(new ArrayList<>())); // by level
    private int references;

    public TreeWriter(ChunkStore store, ChunkCodec codec) {
        this.store = store;
        this.codec = codec;
    }

    /** Adds an entry, whose path must sort after the previous one. */
    public void add(FileEntry entry) throws IOException {
        int mixed = (entry.path().hashCode() * 0x9e3779b9) >>> 24; // Fibonacci hashing
        endLeafIf(mixed % AVERAGE_CHILDREN == 0);
        entry.write(records.put(TreePage.ENTRY));
    }

    /** Adds the next block of the last entry. */
    public void add(Block block) throws IOException {
        endLeafIf((block.index() + 1) % AVERAGE_CHILDREN == 0);
        records.put((byte) block.fingerprint().length).put(block.fingerprint()).putLong(block.index());
        children.get(0).add(block.hash());
    }

    private void endLeafIf(boolean boundary) throws IOException {
        if ((boundary && records.position() > 0)
                || records.position() > MAX_RECORDS
                || children.get(0).size() == TreePage.MAX_CHILDREN) {
            endPage(0);
        }
    }

    private void endPage(int level) throws IOException {
        byte[] hash = storePage(level, ChunkCodec.PAGE);
        if (children.size() == level + 1) {
            children.add(new ArrayList<>());
        }
        List<byte[]> parent = children.get(level + 1);
        parent.add(hash);
        if ((hash[0] % AVERAGE_CHILDREN == 0 && parent.size() > 1) || parent.size() == TreePage.MAX_CHILDREN) {
            endPage(level + 1);
        }
    }

    private byte[] storePage(int level, byte kind) throws IOException {
        references += children.get(level).size();
        if (references > TreePage.MAX_REFERENCES) {
            throw new IOException("the volume has more than " + TreePage.MAX_REFERENCES + " blocks");
        }
        TreePage page = new TreePage(level, children.set(level, new ArrayList<>()));
        byte[] hash = codec.store(store, page.header(kind), records.array(), records.position());
        records.clear();
        return hash;
    }

    /** Returns the root. The store is not flushed. */
    public Digest finish() throws IOException {
        for (int level = 0; level < children.size() - 1; level++) {
            endPage(level);
        }
        return ChunkCodec.digest(storePage(children.size() - 1, ChunkCodec.ROOT));
    }
}
