package org.bowline.base.supervisor;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/**
 * The process that should run on this host.
 *
 * @param title the display name
 * @param content the digest of the content that the program comes from; a different digest means an upgrade
 * @param folder the working and data directory
 * @param texts the contents of files to write to that directory, by name; kept up to date while the process runs,
 *     without restarting it
 * @param backup the command to run before the previous version's process is stopped
 * @param prepare the command that must succeed before each start
 * @param start the command that starts the process
 * @param health the health check; without one, the process is healthy once it has outlived the restart delay
 * @param stop how to stop the process
 * @param facts the values to publish once the process is running
 * @param secret the value to mask in its log; empty if there is none
 */
public record ProcessSpec(
        String title,
        Digest content,
        Path folder,
        Map<String, String> texts,
        Optional<PreparedCommand> backup,
        Optional<PreparedCommand> prepare,
        PreparedCommand start,
        Optional<HealthProbe> health,
        Stop stop,
        Map<String, String> facts,
        String secret) {
    public ProcessSpec {
        texts = Map.copyOf(texts);
        facts = Map.copyOf(facts);
    }

    /**
     * The health check of a process.
     *
     * @param every the interval between checks
     * @param patience how long the check may keep failing before the process is restarted; zero for no limit
     */
    public record HealthProbe(PreparedCommand command, Duration every, Duration patience) {}

    /**
     * How to stop a process.
     *
     * @param signal the signal name, such as {@code TERM}
     * @param within the grace period before the process is killed, at most {@link #MAX_TIMEOUT}
     * @param childrenStay whether to leave child processes running, such as the containers of a container engine
     */
    public record Stop(String signal, Duration within, boolean childrenStay) {
        /** The agent waits for the process during shutdown, and systemd gives the agent only 90 seconds to stop. */
        public static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
    }

    /** Returns a hash of the fields that cannot change without a process restart. */
    String mark() {
        String all = content.hex() + "\n" + folder + "\n" + start.words() + "\n" + new TreeMap<>(start.environment());
        return Sha256.hex(all.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the fields that may contain secrets. */
    @Override
    public String toString() {
        return title + " in " + folder;
    }
}
