package org.bowline.base.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks how many more file descriptors this process can use for connections. Some descriptors are held in reserve,
 * because without them the agent could neither write its log nor reach other hosts. There is no limit on a system
 * without {@code /proc}.
 */
final class FileDescriptorLimit {
    private static final int RESERVED = 64;
    private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d+)");
    private static final Path PROCESS = Path.of("/proc/self");
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    // Static, because the limit applies to the whole process. Guarded by the class lock.
    private static int free; // descriptors still available for connections
    private static long lastCheck = System.nanoTime() - CHECK_INTERVAL.toNanos();

    private FileDescriptorLimit() {}

    /** Tries to reserve a descriptor for a connection. Reads {@code /proc} at most ten times per second. */
    static synchronized boolean take() {
        long now = System.nanoTime();
        if (now - lastCheck >= CHECK_INTERVAL.toNanos()) {
            lastCheck = now;
            free = available(PROCESS);
        }
        return free > 0 && free-- > 0;
    }

    /** Returns the number of file descriptors that are available for connections. */
    static int available(Path process) {
        String[] open = process.resolve("fd").toFile().list();
        if (open == null) {
            return Files.isDirectory(process) ? 0 : Integer.MAX_VALUE; // listing the directory also needs a descriptor
        }
        try {
            Matcher limit = LIMIT.matcher(Files.readString(process.resolve("limits")));
            int max = limit.find() ? Integer.parseInt(limit.group(1)) : Integer.MAX_VALUE;
            return max - open.length - Math.min(RESERVED, max / 5);
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}
