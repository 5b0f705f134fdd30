package org.bowline.volumes.tree;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.jspecify.annotations.Nullable;

/** A cursor over the entries of an untrusted tree, in constant memory. Not thread-safe. */
public final class TreeReader {
    private record Position(int level, Iterator<byte[]> children) {}

    private final ChunkSource source;
    private final ChunkCodec codec;
    private final Deque<Position> path = new ArrayDeque<>();
    private ByteBuffer records = ByteBuffer.allocate(0);
    private Iterator<byte[]> chunks = Collections.emptyIterator();
    private @Nullable FileEntry entry;
    private int references;

    /** Starts at the first entry. */
    public TreeReader(ChunkStore store, ChunkCodec codec, Digest root) throws IOException {
        this(store::read, codec, root);
    }

    TreeReader(ChunkSource source, ChunkCodec codec, Digest root) throws IOException {
        this.source = source;
        this.codec = codec;
        load(root, TreePage.ROOT);
        advance();
    }

    public boolean hasEntry() {
        return entry != null;
    }

    /** Returns the current entry, which must exist. */
    public FileEntry entry() {
        return Objects.requireNonNull(entry);
    }

    /** Compares the current path with another. The end of the tree sorts last. */
    public int compareTo(String other) {
        return entry == null ? 1 : entry.path().compareTo(other);
    }

    /** Moves to the next entry. */
    public void advance() throws IOException {
        while (nextBlock() != null) {
            // skips the rest of the current file
        }
        try {
            FileEntry next = hasRecord() ? FileEntry.read(records.position(records.position() + 1)) : null;
            MalformedTreeException.check(
                    entry == null || next == null || compareTo(next.path()) < 0, "the paths are not sorted");
            entry = next;
        } catch (BufferUnderflowException e) {
            throw new MalformedTreeException("an entry is truncated");
        }
    }

    /** Returns the current entry's next block, or null after the last one. */
    public @Nullable Block nextBlock() throws IOException {
        if (!hasRecord() || records.get(records.position()) == TreePage.ENTRY) {
            return null;
        }
        byte[] fingerprint = new byte[records.get() & 0xff];
        MalformedTreeException.check(
                chunks.hasNext() && records.remaining() >= fingerprint.length + Long.BYTES, "a block is truncated");
        return new Block(records.get(fingerprint).getLong(), chunks.next(), fingerprint);
    }

    /** Copies the current entry with its blocks, and moves to the next one. */
    public void copyTo(TreeWriter out) throws IOException {
        out.add(entry());
        for (Block block = nextBlock(); block != null; block = nextBlock()) {
            out.add(block);
        }
        advance();
    }

    private boolean hasRecord() throws IOException {
        while (!records.hasRemaining() && !path.isEmpty()) {
            Position parent = path.getFirst();
            if (parent.children().hasNext()) {
                load(ChunkCodec.digest(parent.children().next()), parent.level() - 1);
            } else {
                path.pop();
            }
        }
        return records.hasRemaining();
    }

    private void load(Digest digest, int level) throws IOException {
        byte[] chunk = source.require(digest);
        MalformedTreeException.check(
                ChunkCodec.isRoot(chunk) == (level == TreePage.ROOT), "it refers to another snapshot");
        TreePage page = TreePage.parse(chunk, level);
        byte[] data = codec.decode(chunk, page.headerLength()); // also authenticates a page without records
        references += page.children().size();
        MalformedTreeException.check(references <= TreePage.MAX_REFERENCES, "it has too many chunks");
        if (page.level() == 0) {
            records = ByteBuffer.wrap(data);
            chunks = page.children().iterator();
        } else {
            path.push(new Position(page.level(), page.children().iterator()));
        }
    }
}
