package org.apache.ratis.util;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Atomically replaces a small Ratis file: {@link #close} syncs a temporary file to disk and then renames it over the
 * old file.
 *
 * <p>Replaces the Ratis class of the same name, which leaves an empty file when the disk is full. The voter then loses
 * its term and vote, and cannot start again. Here {@code close} throws instead and preserves the previous vote. Not
 * thread-safe.
 */
public final class AtomicFileOutputStream extends OutputStream {
    /** The suffix of a file that is still being written. */
    public static final String TMP_EXTENSION = ".tmp";

    /**
     * The file that stores the voter configuration. Ratis continues even if it cannot write this file, and later purges
     * the corresponding log entry. The file is therefore deleted after a failed write, so that at startup the host
     * falls back to its last known voters instead of reading stale data.
     */
    private static final String VOTERS = "raft-meta.conf";

    /** The file with the voter's current term and vote. The voter must not vote unless it can write this file. */
    private static final String VOTE = "raft-meta";

    private static final String COPY = ".copy";

    /** The last line of the vote file: the CRC-32C of all preceding bytes. Ratis treats it as a comment. */
    private static final String CHECKSUM = "#crc32c=%08x\n";

    private final File file;
    private final FileOutputStream out;
    private final CRC32C crc = new CRC32C();
    private boolean complete = true;
    private boolean closed;

    /** @param file the file to replace or create */
    public AtomicFileOutputStream(File file) throws IOException {
        this.file = file.getAbsoluteFile();
        try {
            out = new FileOutputStream(getTemporaryFile(this.file));
        } catch (IOException e) {
            abort(e);
            throw e;
        }
    }

    /** Returns the temporary file that is written before the rename. */
    public static File getTemporaryFile(File file) {
        return new File(file.getPath() + TMP_EXTENSION);
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single});
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        boolean before = complete;
        complete = false; // stays false if the write throws
        out.write(bytes, from, length);
        crc.update(bytes, from, length);
        complete = before;
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            try (out) {
                if (file.getName().equals(VOTE)) {
                    out.write(CHECKSUM.formatted(crc.getValue()).getBytes(StandardCharsets.US_ASCII));
                }
                out.getFD().sync();
            }
            if (!complete) {
                throw new IOException(file + " was only partially written");
            }
            replace();
        } catch (IOException | RuntimeException e) {
            abort(e);
            throw e;
        }
    }

    private void replace() throws IOException {
        Path path = file.toPath();
        Files.move(
                getTemporaryFile(file).toPath(),
                path,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        force(path.getParent()); // otherwise a power failure could restore the previous vote
        if (file.getName().equals(VOTE) || file.getName().equals(VOTERS)) {
            copy(path, copyOf(path));
        }
    }

    /** Copies the file and syncs it to disk, so that a stale copy can never replace a vote that others rely on. */
    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        force(to);
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Path copyOf(Path path) {
        return path.resolveSibling(path.getFileName() + COPY);
    }

    /**
     * Verifies a {@code raft-meta} file and its copy, and repairs whichever one is damaged or missing.
     *
     * @return false if neither can be trusted
     */
    public static boolean repairVote(Path vote) throws IOException {
        String original = read(vote);
        String copy = read(copyOf(vote));
        if (hasValidChecksum(original)) {
            if (!original.equals(copy)) {
                copy(vote, copyOf(vote));
            }
            return true;
        }
        if (hasValidChecksum(copy)) {
            copy(copyOf(vote), vote);
            return true;
        }
        // Earlier builds wrote no checksum.
        return original.equals(copy) && original.contains("term=") && !original.contains("#crc32c");
    }

    /** Whether the file and its copy both exist but differ, which means that one of them is damaged or outdated. */
    public static boolean differsFromCopy(Path file) throws IOException {
        return Files.exists(file) && Files.exists(copyOf(file)) && Files.mismatch(file, copyOf(file)) >= 0;
    }

    private static String read(Path file) throws IOException {
        return Files.notExists(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static boolean hasValidChecksum(String vote) {
        String content = vote.substring(0, Math.max(0, vote.lastIndexOf('#')));
        CRC32C actual = new CRC32C();
        actual.update(content.getBytes(StandardCharsets.ISO_8859_1));
        return vote.equals(content + CHECKSUM.formatted(actual.getValue()));
    }

    private void abort(Exception cause) {
        try {
            if (file.getName().equals(VOTERS)) {
                Files.deleteIfExists(file.toPath());
            }
            Files.deleteIfExists(getTemporaryFile(file).toPath());
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
