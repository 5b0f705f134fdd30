package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.bowline.driver.kubernetes.model.NodePaths;

/**
 * When the host booted according to its clock, which changes only if the clock jumps.
 *
 * @param seconds since the epoch
 * @param jump the seconds by which that differs from the recorded time; 0 if none has been recorded since the boot
 */
record BootTime(long seconds, long jump) {
    private static final String FILE = "boot-time";
    private static final long TOLERANCE = 60; // seconds; the API server rejects tokens from further in the future
    private static final long ROUNDING = 1; // seconds

    static BootTime measure() throws IOException {
        long uptime = (long) Double.parseDouble(
                Files.readAllLines(Path.of("/proc/uptime")).get(0).split(" ")[0]);
        long seconds = Instant.now().getEpochSecond() - uptime;
        Path file = NodePaths.CONFIG.resolve(FILE);
        return new BootTime(seconds, Files.exists(file) ? seconds - Long.parseLong(Files.readString(file)) : 0);
    }

    boolean hasJumped() {
        return Math.abs(jump) > TOLERANCE;
    }

    /**
     * Records the measurement, so that small steps do not add up: a token from before one step is valid again by the
     * time of the next.
     */
    void record() throws IOException {
        if (Math.abs(jump) > ROUNDING || !Files.exists(NodePaths.CONFIG.resolve(FILE))) {
            NodePaths.writeConfig(FILE, Long.toString(seconds));
        }
    }
}
