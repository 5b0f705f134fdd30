package org.bowline.base.supervisor;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The file that a process writes its output to. The process holds the file open and appends to it directly, so that
 * logging continues while the agent is down. The file is therefore rotated by copying and truncating it.
 */
final class ProcessOutputFile {
    private static final int WINDOW = 64 << 10; // trailing bytes that are searched for the cause of an exit
    private static final int MAX_LINE_LENGTH = 200; // characters

    private final Path file;
    private final Path older;

    ProcessOutputFile(Path file) {
        this.file = file;
        this.older = file.resolveSibling(file.getFileName() + ".1");
    }

    Path file() {
        return file;
    }

    Redirect redirect() {
        return Redirect.appendTo(file.toFile());
    }

    /** Returns the size of the current file in bytes. */
    long size() throws IOException {
        return size(file);
    }

    /** Returns the size of the rotated file in bytes. */
    long olderSize() throws IOException {
        return size(older);
    }

    private static long size(Path path) throws IOException {
        return Files.isRegularFile(path) ? Files.size(path) : 0;
    }

    /**
     * Returns the bytes between two offsets.
     *
     * @param from the start offset; negative values count back from the end of the rotated file
     */
    byte[] read(long from, long to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) (to - from));
        if (from < 0) {
            read(older, olderSize() + from, bytes);
        }
        if (to > 0) {
            read(file, Math.max(0, from), bytes);
        }
        return bytes.array();
    }

    private static void read(Path path, long position, ByteBuffer into) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            in.skipNBytes(position);
            into.put(in.readNBytes(into.remaining()));
        }
    }

    /**
     * Rotates the file if it exceeds the limit, keeping only its tail. Output written during the rotation may be lost.
     * The file is truncated even if the copy fails, because the file itself may be filling the disk.
     *
     * @return the size of the file before the rotation; zero if it was not rotated
     */
    long rotate(long maxBytes) throws IOException {
        long size = size();
        if (size <= maxBytes) {
            return 0;
        }
        try (FileChannel full = FileChannel.open(file, StandardOpenOption.WRITE)) {
            try {
                copyTail(size - maxBytes, maxBytes);
            } finally {
                full.truncate(0);
            }
        }
        return size;
    }

    private void copyTail(long from, long bytes) throws IOException {
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel to = FileChannel.open(
                        older,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            in.transferTo(from, bytes, to);
        }
    }

    /**
     * Returns the last non-blank line, for display.
     *
     * @param since the offset at which to start searching
     * @param secret the value to mask, including partial occurrences
     */
    String lastLine(long since, String secret) throws IOException {
        return explainExit(since, secret, ExitCause.LAST_LINE);
    }

    /** Like {@link #lastLine}, but prefers the cause if one is found. */
    String explainExit(long since, String secret, ExitCause cause) throws IOException {
        if (size() == 0) {
            return "";
        }
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            long size = in.size();
            long from = Math.max(size - WINDOW, since <= size ? since : 0);
            ByteBuffer bytes = ByteBuffer.allocate((int) (size - from));
            in.read(bytes, from);
            String text = new String(bytes.array(), StandardCharsets.UTF_8);
            return explain(from == since ? text : withoutPartialLine(text, secret), secret, cause);
        }
    }

    /** Drops the first line, because the window may start in the middle of a line or of the secret. */
    private static String withoutPartialLine(String text, String secret) {
        int line = text.indexOf('\n');
        return text.substring(line >= 0 ? line : Math.min(secret.length(), text.length()));
    }

    private static String explain(String text, String secret, ExitCause cause) {
        List<String> lines = (secret.isEmpty() ? text : text.replace(secret, "***"))
                .lines()
                .map(line -> line.replaceAll("\\p{Cntrl}+", " ").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        String last = cause.find(lines).orElse(lines.isEmpty() ? "" : lines.get(lines.size() - 1));
        return last.length() <= MAX_LINE_LENGTH ? last : last.substring(0, MAX_LINE_LENGTH) + "…";
    }
}
