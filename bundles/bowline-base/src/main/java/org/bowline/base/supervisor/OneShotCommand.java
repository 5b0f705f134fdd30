package org.bowline.base.supervisor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A command that runs to completion, or is killed when it times out. */
final class OneShotCommand implements Closeable {
    private static final long MAX_OUTPUT = 1 << 20; // bytes
    private static final long POLL_INTERVAL = 50; // ms

    private final PreparedCommand command;
    private final ProcessOutputFile output;
    private final String secret;
    private final Path record;
    private final DetachedProcess process;
    private final long deadline;

    /**
     * The result of the command.
     *
     * @param message the cause of the failure, or the last line of output on success
     */
    record Outcome(boolean success, String message) {}

    /**
     * Starts a command.
     *
     * @param name the base name of its files; must be unique among running commands
     * @param secret the value to mask in its output
     */
    OneShotCommand(PreparedCommand command, Path folder, ProcessRecords records, String name, String secret)
            throws IOException {
        this.command = command;
        this.secret = secret;
        output = new ProcessOutputFile(records.output(name));
        record = records.ofCommand(name);
        Files.deleteIfExists(output.file());
        deadline = System.nanoTime() + command.within().toNanos();
        process = DetachedProcess.start(
                command, folder, output.redirect(), fingerprint -> records.write(record, fingerprint));
    }

    /**
     * Returns the result, or empty if the command is still running. When the command exits, any leftover child
     * processes are killed.
     */
    Optional<Outcome> poll() throws IOException {
        if (output.size() > MAX_OUTPUT) {
            return Optional.of(killed("wrote more than " + (MAX_OUTPUT >> 20) + " MiB"));
        }
        if (process.alive()) {
            return System.nanoTime() - deadline < 0
                    ? Optional.empty()
                    : Optional.of(killed("timed out after " + command.within().toSeconds() + " s"));
        }
        String last = output.lastLine(0, secret);
        close();
        int code = process.exitCode().orElse(0);
        return Optional.of(
                code == 0
                        ? new Outcome(true, last)
                        : new Outcome(false, describeExit(code) + (last.isEmpty() ? "" : ": " + last)));
    }

    private Outcome killed(String reason) throws IOException {
        close();
        return new Outcome(false, reason);
    }

    /** Describes an exit code. Shells report termination by a signal as 128 plus the signal number. */
    static String describeExit(int code) {
        return code > 128 && code <= 128 + 64 ? "was killed by signal " + (code - 128) : "exited with code " + code;
    }

    /** Blocks until the command has finished. */
    Outcome await() throws IOException {
        try (this) {
            Optional<Outcome> outcome = poll();
            while (outcome.isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL);
                outcome = poll();
            }
            return outcome.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + command.words().get(0), e);
        }
    }

    /** Kills the command and its descendants if they are still running. */
    @Override
    public void close() throws IOException {
        process.kill();
        Files.deleteIfExists(record);
    }
}
