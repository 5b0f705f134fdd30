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
 * The homes from which this agent may run: the one that its operator unpacked, called {@value #OWN}, and those of
 * releases under {@code <data>/releases}. The launcher starts them; it reads and writes files of one line, which begins
 * with the id of an order. What is written is on the disk when a call returns. One thread at a time uses it.
 */
final class AgentHomes {
    static final String OWN = "own";

    private static final String NEXT = "next";
    private static final String HEALTHY = "healthy";
    private static final String KEPT = "kept";
    private static final String UNWELL = "unwell";
    private static final String RETURNED = "returned";

    private final Path folder;
    private final String running;
    private final String trial;

    /**
     * @param running what the launcher started; null if it was none that knows of homes
     * @param trial the order by which it is on trial; null or empty if it is not
     */
    AgentHomes(Path folder, @Nullable String running, @Nullable String trial) {
        this.folder = folder;
        this.running = running == null ? "" : running;
        this.trial = trial == null ? "" : trial;
    }

    /** Whether this JVM runs that home; an empty name is any home. */
    boolean runs(String home) {
        return home.isEmpty() || home.equals(running);
    }

    /** Whether this JVM is on trial by that order. */
    boolean onTrial(String order) {
        return !trial.isEmpty() && trial.equals(order);
    }

    /** Why that home could not be started; empty if it can. */
    Optional<String> problem(String home) {
        if (running.isEmpty()) {
            return Optional.of("this agent was started by a launcher that starts no other home");
        }
        boolean there =
                home.equals(OWN) || Files.isDirectory(folder.resolve(home).resolve("home"));
        return there ? Optional.empty() : Optional.of("there is no home of release " + home);
    }

    /** Has that home started on trial when this JVM ends with {@link AgentProcess#START_AGAIN}. */
    void ask(String order, String home, Duration limit) {
        write(NEXT, "%s %s %d".formatted(order, home, limit.toSeconds()));
    }

    /** All is well so far: the launcher's clock may stop. */
    void healthy(String order) {
        if (!line(HEALTHY).equals(Optional.of(order))) {
            write(HEALTHY, order);
        }
    }

    /** What is on trial stays. */
    void kept(String order) {
        write(KEPT, order);
    }

    /** What is on trial goes back when this JVM ends. */
    void unwell(String order, String reason) {
        write(UNWELL, order + " " + reason);
    }

    /** Why the trial of that order went back; empty if it did not. */
    Optional<String> returned(String order) {
        return line(RETURNED)
                .filter(line -> line.startsWith(order + " "))
                .map(line -> line.substring(order.length() + 1));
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
