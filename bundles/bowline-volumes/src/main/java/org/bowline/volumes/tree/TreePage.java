package org.bowline.volumes.tree;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A node of a snapshot's Merkle tree. Its chunk's header has the kind (1 byte), the level (1), the number of children
 * (2) and their SHA-256 hashes (32 each). The encrypted records follow. Numbers are big-endian.
 *
 * <p>Only leaves, at level 0, have records: each {@link FileEntry} in the order of the paths, followed by its
 * {@link Block}s. The children of a leaf are the chunks of those blocks, so a tree can be copied without its key.
 */
record TreePage(int level, List<byte[]> children) {
    /** The first byte of an entry. That of a block is the length of its fingerprint. */
    static final byte ENTRY = -1;

    static final int ROOT = -1;
    static final int MAX_CHILDREN = 1024;

    /** Bounds a walk through a hostile tree that refers to the same pages many times. It allows a volume of 1 TiB. */
    static final int MAX_REFERENCES = 4 << 20;

    private static final int MAX_LEVEL = 24;
    private static final int HASH = 32; // bytes
    private static final int FIXED_FIELDS = 4; // bytes

    /** @param expectedLevel one less than the parent's level, or {@link #ROOT} */
    static TreePage parse(byte[] data, int expectedLevel) throws MalformedTreeException {
        try {
            ByteBuffer in = ByteBuffer.wrap(data);
            byte kind = in.get();
            MalformedTreeException.check(
                    kind == ChunkCodec.PAGE || kind == ChunkCodec.ROOT, "it has a block in place of a page");
            int level = in.get() & 0xff;
            int count = in.getChar();
            MalformedTreeException.check(
                    count <= MAX_CHILDREN && (expectedLevel == ROOT ? level <= MAX_LEVEL : level == expectedLevel),
                    "a page has an invalid header");
            List<byte[]> children = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                children.add(new byte[HASH]);
                in.get(children.get(i));
            }
            return new TreePage(level, children);
        } catch (BufferUnderflowException e) {
            throw new MalformedTreeException("a page is truncated");
        }
    }

    int headerLength() {
        return FIXED_FIELDS + HASH * children.size();
    }

    byte[] header(byte kind) {
        ByteBuffer out = ByteBuffer.allocate(headerLength());
        out.put(kind).put((byte) level).putChar((char) children.size());
        children.forEach(out::put);
        return out.array();
    }
}
