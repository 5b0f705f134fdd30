package org.bowline.base.supervisor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.cluster.LogPage;

/**
 * The size-limited log of the process. {@link #read} is thread-safe.
 *
 * <p>A cursor holds the total number of bytes written, so it stays valid when the file is rotated. It also holds a
 * counter id, because the count is reset when the agent restarts.
 */
final class ProcessLog {
    private static final int WINDOW = 1 << 20; // the maximum number of trailing bytes read for one page
    private static final int MAX_COMMAND_OUTPUT = 16 << 10; // bytes copied from a failed command
    private static final Pattern CURSOR = Pattern.compile("([0-9a-f]{8})\\.(-?\\d{1,18})");

    private final ProcessOutputFile output;
    private final SupervisionPolicy limits;
    private Optional<Long> rotatedAt = Optional.empty(); // System.nanoTime of the last rotation
    private Optional<Long> flooded = Optional.empty();
    // Guarded by this.
    private String counter = newCounter();
    private long start; // the position of the file's first byte

    ProcessLog(ProcessOutputFile output, SupervisionPolicy limits) {
        this.output = output;
        this.limits = limits;
    }

    ProcessOutputFile output() {
        return output;
    }

    private static String newCounter() {
        return UUID.randomUUID().toString().substring(0, 8);
    }

    /** Invalidates all cursors. Called after the log files have been deleted. */
    synchronized void erased() {
        counter = newCounter();
    }

    /** Appends the tail of a command's output. */
    void append(Path other) throws IOException {
        ProcessOutputFile command = new ProcessOutputFile(other);
        long size = command.size();
        if (size > 0) {
            String text =
                    new String(command.read(Math.max(0, size - MAX_COMMAND_OUTPUT), size), StandardCharsets.UTF_8);
            Files.writeString(
                    output.file(), text.stripTrailing() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** Returns the last lines after the cursor, with the secret masked. */
    synchronized LogPage read(int lines, String after, String secret) throws IOException {
        long end = output.size();
        long first = -output.olderSize();
        long from = Math.max(Math.max(first, end - WINDOW), position(after, end).orElse(first));
        long context = Math.max(first, from - secret.length());
        byte[] bytes = output.read(context, end);
        int begin = (int) (from - context);
        int whole = bytes.length;
        if (!isQuiet()) { // the last line may still be incomplete
            while (whole > begin && bytes[whole - 1] != '\n') {
                whole--;
            }
        }
        return new LogPage(
                LogLines.last(Math.min(lines, LogPage.MAX_LINES), bytes, begin, whole, secret),
                counter + "." + (start + context + whole));
    }

    /** Returns the cursor's offset from the start of the file, or empty if the cursor is invalid. */
    private Optional<Long> position(String cursor, long end) {
        Matcher parts = CURSOR.matcher(cursor);
        return parts.matches() && parts.group(1).equals(counter)
                ? Optional.of(Long.parseLong(parts.group(2)) - start).filter(at -> at <= end)
                : Optional.empty();
    }

    /** Whether the log has been idle for two polling intervals. */
    private boolean isQuiet() {
        long idleMillis =
                Math.abs(System.currentTimeMillis() - output.file().toFile().lastModified());
        return idleMillis >= 2 * limits.pollInterval().toMillis();
    }

    synchronized void rotateIfFull() throws IOException {
        long moved = output.rotate(limits.log());
        if (moved > 0) {
            start += moved;
            flooded = isRecent(rotatedAt) ? Optional.of(System.nanoTime()) : flooded;
            rotatedAt = Optional.of(System.nanoTime());
        }
    }

    /** Whether the log recently filled up twice in quick succession (within a minute, by default). */
    boolean isFlooded() {
        return isRecent(flooded);
    }

    private boolean isRecent(Optional<Long> time) {
        return time.filter(at -> System.nanoTime() - at < limits.steady().toNanos())
                .isPresent();
    }
}
