package org.bowline.volumes.tree;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;

/**
 * Lists and reads the files of an untrusted tree. Paths are written as in {@link FileNames}, and symbolic links are
 * never followed. A path that does not exist is refused with {@code NOT_FOUND}.
 */
public record TreeFiles(ChunkSource source, ChunkCodec codec, Digest root) {
    /** Receives entries. */
    public interface Visitor {
        /** Returns whether to continue. */
        boolean visit(FileEntry entry);
    }

    /** Visits a file, or everything below a directory, in the order of the paths. */
    public void walk(String path, Visitor visitor) throws IOException {
        ValidatingReader tree = find(path);
        if (tree.entry().status().type() != FileStatus.DIRECTORY) {
            visitor.visit(tree.entry());
            return;
        }
        String prefix = tree.entry().path() + FileEntry.SEPARATOR;
        do {
            tree.advance();
        } while (tree.hasEntry() && tree.entry().path().startsWith(prefix) && visitor.visit(tree.entry()));
    }

    /**
     * Returns a file, or the entries of a directory.
     *
     * @param after the last name of the previous page; empty for the first page
     */
    public List<SnapshotFile> list(String path, String after, int limit) throws IOException {
        String listed = FileNames.parse(path);
        String last = listed + FileNames.parse(after);
        List<SnapshotFile> files = new ArrayList<>();
        walk(path, entry -> {
            if (entry.path().equals(listed)
                    || (entry.parent().equals(listed) && entry.path().compareTo(last) > 0)) {
                files.add(SnapshotFile.of(entry));
            }
            return files.size() < limit;
        });
        return files;
    }

    /** Returns the chunks that hold a regular file's data. */
    public Set<Digest> chunks(String path) throws IOException {
        ValidatingReader tree = findRegular(path);
        Set<Digest> chunks = new HashSet<>();
        for (Block block = tree.nextBlock(); block != null; block = tree.nextBlock()) {
            chunks.add(block.chunk());
        }
        return chunks;
    }

    /** Writes a regular file's data, with zeros for its holes. The caller closes the stream. */
    public void copy(String path, OutputStream out) throws IOException {
        ValidatingReader tree = findRegular(path);
        long size = tree.entry().status().size();
        long written = 0;
        for (Block block = tree.nextBlock(); block != null; block = tree.nextBlock()) {
            long offset = block.index() * Block.SIZE;
            byte[] data = codec.loadBlock(source, block.chunk());
            int length = (int) Math.min(data.length, size - offset);
            writeZeros(out, offset - written);
            out.write(data, 0, length);
            written = offset + length;
        }
        writeZeros(out, size - written);
    }

    private static void writeZeros(OutputStream out, long count) throws IOException {
        byte[] zeros = new byte[(int) Math.min(count, Block.SIZE)];
        for (long left = count; left > 0; left -= zeros.length) {
            out.write(zeros, 0, (int) Math.min(left, zeros.length));
        }
    }

    private ValidatingReader findRegular(String path) throws IOException {
        ValidatingReader tree = find(path);
        if (tree.entry().status().type() != FileStatus.REGULAR) {
            throw new RefusedException(Refusal.REQUEST_INVALID, describe(path) + " is not a regular file");
        }
        return tree;
    }

    private ValidatingReader find(String path) throws IOException {
        String wanted = FileNames.parse(path);
        ValidatingReader tree = new ValidatingReader(source, codec, root);
        while (tree.hasEntry() && tree.entry().path().compareTo(wanted) < 0) {
            tree.advance();
        }
        if (!tree.hasEntry() || !tree.entry().path().equals(wanted)) {
            throw new RefusedException(Refusal.NOT_FOUND, "The snapshot does not contain " + describe(path));
        }
        return tree;
    }

    /** Returns a user's path in its normal form, shortened for a message. */
    public static String describe(String path) {
        String parsed = FileNames.parse(path);
        return parsed.isEmpty() ? "/" : DisplayName.sanitise(FileNames.format(parsed), 300);
    }
}
