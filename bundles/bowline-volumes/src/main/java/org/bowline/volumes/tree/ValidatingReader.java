package org.bowline.volumes.tree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.bowline.api.content.Digest;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TreeReader} that rejects what could not be written safely to a directory. Restoring and verifying both use
 * it, so they accept the same trees. Not thread-safe.
 */
public final class ValidatingReader {
    private static final int MAX_NAME = 255; // bytes

    private final TreeReader tree;
    private final Deque<String> directories = new ArrayDeque<>(List.of(""));
    private int count = 1;
    private long lastBlock = -1;

    /** Starts at the root directory. */
    public ValidatingReader(ChunkSource source, ChunkCodec codec, Digest root) throws IOException {
        tree = new TreeReader(source, codec, root);
        MalformedTreeException.check(
                tree.compareTo("") == 0 && entry().status().type() == FileStatus.DIRECTORY,
                "its root is not a directory");
    }

    public boolean hasEntry() {
        return tree.hasEntry();
    }

    /** Returns the current entry, which must exist. */
    public FileEntry entry() {
        return tree.entry();
    }

    /** Moves to the next entry, whose parent is a directory that came earlier. */
    public void advance() throws IOException {
        while (nextBlock() != null) {
            // checks the rest of the current file
        }
        tree.advance();
        lastBlock = -1;
        if (hasEntry()) {
            count++;
            check(entry());
        }
    }

    private void check(FileEntry entry) throws MalformedTreeException {
        MalformedTreeException.check(count <= FileEntry.MAX_COUNT, "it has too many files");
        MalformedTreeException.check(entry.status().isSupported(), "it contains a device or a socket");
        MalformedTreeException.check(entry.status().size() >= 0, "a size is negative");
        String name = entry.name();
        MalformedTreeException.check(
                entry.path().charAt(0) == FileEntry.SEPARATOR
                        && name.length() <= MAX_NAME
                        && !name.contains("/")
                        && !"..".startsWith(name),
                "a name is invalid");
        while (!directories.isEmpty() && !directories.getFirst().equals(entry.parent())) {
            directories.pop();
        }
        MalformedTreeException.check(
                !directories.isEmpty() && directories.size() <= FileEntry.MAX_DEPTH,
                "a file has no valid parent directory");
        if (entry.status().type() == FileStatus.DIRECTORY) {
            directories.push(entry.path());
        }
    }

    /** Returns the current entry's next block, or null after the last one. */
    public @Nullable Block nextBlock() throws IOException {
        Block block = tree.nextBlock();
        if (block != null) {
            MalformedTreeException.check(
                    block.index() > lastBlock
                            && block.index() <= entry().status().size() / Block.SIZE,
                    "a block is out of place");
            lastBlock = block.index();
        }
        return block;
    }
}
