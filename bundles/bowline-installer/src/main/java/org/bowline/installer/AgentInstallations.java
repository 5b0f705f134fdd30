package org.bowline.installer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.bowline.base.file.AtomicFiles;
import org.jspecify.annotations.Nullable;

/**
 * Selects the installation directory ("home") that the agent runs from. This is either the directory that the operator
 * unpacked ({@value #OWN}) or a release under {@code <data>/releases}. Communicates with the launcher through
 * single-line files, each starting with a request ID. Writes are synced to disk before a call returns. Not thread-safe.
 */
final class AgentInstallations {
    static final String OWN = "own";

    private static final String NEXT = "next";
    private static final String HEALTHY = "healthy";
    private static final String KEPT = "kept";
    private static final String UNHEALTHY = "unwell";
    private static final String ROLLED_BACK = "returned";

    private final Path folder;
    private final String running;
    private final String trial;

    /**
     * @param running the installation that the launcher started; null if the launcher cannot switch installations
     * @param trial the ID of the request that started this agent's trial; null or empty if there is none
     */
    AgentInstallations(Path folder, @Nullable String running, @Nullable String trial) {
        this.folder = folder;
        this.running = running == null ? "" : running;
        this.trial = trial == null ? "" : trial;
    }

    /** Returns whether this JVM is running from the given installation directory. An empty name always matches. */
    boolean runsFrom(String home) {
        return home.isEmpty() || home.equals(running);
    }

    /** Returns whether this JVM is a trial run for the given request. */
    boolean onTrial(String requestId) {
        return !trial.isEmpty() && trial.equals(requestId);
    }

    /** Returns why the agent cannot start from the given installation directory, or empty if it can. */
    Optional<String> problem(String home) {
        if (running.isEmpty()) {
            return Optional.of("this agent's launcher cannot switch to another installation directory");
        }
        boolean exists =
                home.equals(OWN) || Files.isDirectory(folder.resolve(home).resolve("home"));
        return exists ? Optional.empty() : Optional.of("there is no installation directory for release " + home);
    }

    /**
     * Asks the launcher to start a trial run of the given installation after this JVM exits with
     * {@link AgentProcess#RESTART_EXIT_CODE}.
     */
    void requestTrial(String requestId, String home, Duration limit) {
        write(NEXT, "%s %s %d".formatted(requestId, home, limit.toSeconds()));
    }

    /** Reports that the agent is healthy so far, so that the launcher can cancel its trial timeout. */
    void markHealthy(String requestId) {
        if (!line(HEALTHY).equals(Optional.of(requestId))) {
            write(HEALTHY, requestId);
        }
    }

    /** Tells the launcher that the trial passed and this agent version should be kept. */
    void markKept(String requestId) {
        write(KEPT, requestId);
    }

    /** Tells the launcher that the trial failed, so that it rolls back when this JVM exits. */
    void markUnhealthy(String requestId, String reason) {
        write(UNHEALTHY, requestId + " " + reason);
    }

    /** Returns why the launcher rolled back the trial for the given request, or empty if it did not. */
    Optional<String> rollbackReason(String requestId) {
        return line(ROLLED_BACK)
                .filter(line -> line.startsWith(requestId + " "))
                .map(line -> line.substring(requestId.length() + 1));
    }

    private Optional<String> line(String name) {
        try {
            return Files.readAllLines(folder.resolve(name), StandardCharsets.UTF_8).stream()
                    .findFirst();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(name) + " cannot be read", e);
        }
    }

    private void write(String name, String line) {
        try {
            Files.createDirectories(folder);
            AtomicFiles.replace(
                    folder.resolve(name), (line.replace('\n', ' ') + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(name) + " cannot be written", e);
        }
    }
}
