package org.bowline.driver.process.run;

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
 * The log of the process: never longer than it may be, however much is written. {@link #read} is for any thread.
 *
 * <p>A cursor counts all bytes that were written, so it stays valid when the file is cut. It names its counter, because
 * the next agent counts anew.
 */
final class ProcessLog {
    private static final int WINDOW = 1 << 20; // bytes at its end that a page is made of
    private static final int OF_COMMAND = 16 << 10; // bytes that are taken over from a command that failed
    private static final Pattern CURSOR = Pattern.compile("([0-9a-f]{8})\\.(-?\\d{1,18})");

    private final ProcessOutputFile output;
    private final SupervisionPolicy limits;
    private Optional<Long> cut = Optional.empty(); // when, by System.nanoTime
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

    /** Its files were deleted. */
    synchronized void erased() {
        counter = newCounter();
    }

    /** Adds the end of what a command wrote. */
    void append(Path other) throws IOException {
        ProcessOutputFile command = new ProcessOutputFile(other);
        long size = command.size();
        if (size > 0) {
            String text = new String(command.read(Math.max(0, size - OF_COMMAND), size), StandardCharsets.UTF_8);
            Files.writeString(
                    output.file(), text.stripTrailing() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** The last lines that follow the cursor, without the secret. */
    synchronized LogPage read(int lines, String after, String secret) throws IOException {
        long end = output.size();
        long first = -output.olderSize();
        long from = Math.max(Math.max(first, end - WINDOW), position(after, end).orElse(first));
        long context = Math.max(first, from - secret.length());
        byte[] bytes = output.read(context, end);
        int begin = (int) (from - context);
        int whole = bytes.length;
        if (!isQuiet()) { // the rest of the last line may follow
            while (whole > begin && bytes[whole - 1] != '\n') {
                whole--;
            }
        }
        return new LogPage(
                LogLines.last(Math.min(lines, LogPage.MAX_LINES), bytes, begin, whole, secret),
                counter + "." + (start + context + whole));
    }

    /** Where a cursor points to, counted from the file's first byte; empty if it makes no sense. */
    private Optional<Long> position(String cursor, long end) {
        Matcher parts = CURSOR.matcher(cursor);
        return parts.matches() && parts.group(1).equals(counter)
                ? Optional.of(Long.parseLong(parts.group(2)) - start).filter(at -> at <= end)
                : Optional.empty();
    }

    /** Whether nothing was written for the time of two looks. */
    private boolean isQuiet() {
        long silence =
                Math.abs(System.currentTimeMillis() - output.file().toFile().lastModified());
        return silence >= 2 * limits.look().toMillis();
    }

    synchronized void keepShort() throws IOException {
        long moved = output.cut(limits.log());
        if (moved > 0) {
            start += moved;
            flooded = isRecent(cut) ? Optional.of(System.nanoTime()) : flooded;
            cut = Optional.of(System.nanoTime());
        }
    }

    /** Whether it was filled twice within a minute, not longer than a minute ago. */
    boolean floods() {
        return isRecent(flooded);
    }

    private boolean isRecent(Optional<Long> time) {
        return time.filter(at -> System.nanoTime() - at < limits.steady().toNanos())
                .isPresent();
    }
}
