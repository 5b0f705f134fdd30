package org.bowline.driver.process.run;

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
 * The file that processes write their output to. They hold it open and go on writing at its end, so that no agent has
 * to be there, and it is cut where it lies.
 */
final class ProcessOutputFile {
    private static final int WINDOW = 4096; // bytes in which the last line is looked for
    private static final int LONGEST_LINE = 200; // characters that are shown of it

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

    /** Bytes in it. */
    long size() throws IOException {
        return size(file);
    }

    /** Bytes in the older file. */
    long olderSize() throws IOException {
        return size(older);
    }

    private static long size(Path path) throws IOException {
        return Files.isRegularFile(path) ? Files.size(path) : 0;
    }

    /**
     * The bytes between two positions.
     *
     * @param from is negative for the last bytes of the older file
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
     * Moves its last bytes into the older file if there are more than that. What is written at that very moment may be
     * lost, and all of it if it cannot be moved: it may be what fills the disk.
     *
     * @return how many bytes it had; zero if it was not cut
     */
    long cut(long most) throws IOException {
        long size = size();
        if (size <= most) {
            return 0;
        }
        try (FileChannel full = FileChannel.open(file, StandardOpenOption.WRITE)) {
            try {
                keep(size - most, most);
            } finally {
                full.truncate(0);
            }
        }
        return size;
    }

    private void keep(long from, long bytes) throws IOException {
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
     * The last line that says anything, for people.
     *
     * @param since only what follows that many bytes counts
     * @param secret is not shown, nor is a part of it
     */
    String lastLine(long since, String secret) throws IOException {
        if (size() == 0) {
            return "";
        }
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            long size = in.size();
            long from = Math.max(size - WINDOW, since <= size ? since : 0);
            ByteBuffer bytes = ByteBuffer.allocate((int) (size - from));
            in.read(bytes, from);
            String text = new String(bytes.array(), StandardCharsets.UTF_8);
            return lastLine(from == since ? text : withoutItsBegin(text, secret), secret);
        }
    }

    /** The window may begin within a line, and within a secret. */
    private static String withoutItsBegin(String text, String secret) {
        int line = text.indexOf('\n');
        return text.substring(line >= 0 ? line : Math.min(secret.length(), text.length()));
    }

    private static String lastLine(String text, String secret) {
        List<String> lines = (secret.isEmpty() ? text : text.replace(secret, "***"))
                .lines()
                .map(line -> line.replaceAll("\\p{Cntrl}+", " ").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        return last.length() <= LONGEST_LINE ? last : last.substring(0, LONGEST_LINE) + "…";
    }
}
