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
 * Writes a small file of Ratis anew: {@link #close} waits until it is whole and on the disk, and then puts it in the
 * place of the old one.
 *
 * <p>It stands in for the class of that name in Ratis, which on a full disk puts an empty file there: a voter lost its
 * term and its vote by that, and never started again. Here {@code close} throws, and the vote stays as it was. Not safe
 * for use by several threads.
 */
public final class AtomicFileOutputStream extends OutputStream {
    /** How the name of one ends that is not whole. */
    public static final String TMP_EXTENSION = ".tmp";

    /**
     * Who votes. Ratis goes on if it cannot write that, and drops the entry that said it from its log later: then an
     * old file would count at a start, and without one what this host knows.
     */
    private static final String VOTERS = "raft-meta.conf";

    /** The term of this voter and whom it voted for in it: it must not vote without. */
    private static final String VOTE = "raft-meta";

    private static final String COPY = ".copy";

    /** The last line of a vote, with the CRC-32C of all bytes before it. Ratis reads it as a comment. */
    private static final String CHECKSUM = "#crc32c=%08x\n";

    private final File file;
    private final FileOutputStream out;
    private final CRC32C crc = new CRC32C();
    private boolean whole = true;
    private boolean closed;

    /** @param file what is replaced, or made */
    public AtomicFileOutputStream(File file) throws IOException {
        this.file = file.getAbsoluteFile();
        try {
            out = new FileOutputStream(getTemporaryFile(this.file));
        } catch (IOException e) {
            giveUp(e);
            throw e;
        }
    }

    /** Where a file is written until it is whole. */
    public static File getTemporaryFile(File file) {
        return new File(file.getPath() + TMP_EXTENSION);
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single});
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        boolean before = whole;
        whole = false; // whatever is thrown
        out.write(bytes, from, length);
        crc.update(bytes, from, length);
        whole = before;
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
            if (!whole) {
                throw new IOException("not all of " + file + " could be written");
            }
            replace();
        } catch (IOException | RuntimeException e) {
            giveUp(e);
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
        force(path.getParent()); // or a power cut brings back the vote before
        if (file.getName().equals(VOTE) || file.getName().equals(VOTERS)) {
            copy(path, copyOf(path));
        }
    }

    /** Waits for the disk: an outdated copy must not replace a vote that others already count on. */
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
     * Verifies a {@code raft-meta} file and its copy, and replaces the one that is damaged or missing.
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

    /** Whether the file and its copy both exist and differ, so that one of them is damaged or outdated. */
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

    private void giveUp(Exception cause) {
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
