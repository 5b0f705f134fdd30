package org.bowline.driver.process.run;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A command that comes to an end by itself, or is killed after a while. */
final class OneShotCommand implements Closeable {
    private static final long MOST_OUTPUT = 1 << 20; // bytes
    private static final long POLL_PAUSE = 50; // ms

    private final PreparedCommand command;
    private final ProcessOutputFile output;
    private final String secret;
    private final Path record;
    private final DetachedProcess process;
    private final long end;

    /**
     * How it ended.
     *
     * @param message for people: why it failed, or the last line that it wrote
     */
    record Outcome(boolean success, String message) {}

    /**
     * Starts a command.
     *
     * @param name of its files, while no other has it
     * @param secret must not be shown from what it writes
     */
    OneShotCommand(PreparedCommand command, Path folder, ProcessRecords records, String name, String secret)
            throws IOException {
        this.command = command;
        this.secret = secret;
        output = new ProcessOutputFile(records.output(name));
        record = records.ofCommand(name);
        Files.deleteIfExists(output.file());
        end = System.nanoTime() + command.within().toNanos();
        process = DetachedProcess.start(
                command, folder, output.redirect(), fingerprint -> records.write(record, fingerprint));
    }

    /** How it ended; empty while it runs. What it has left running is killed then. */
    Optional<Outcome> poll() throws IOException {
        if (output.size() > MOST_OUTPUT) {
            return Optional.of(killed("wrote more than " + (MOST_OUTPUT >> 20) + " MiB"));
        }
        if (process.alive()) {
            return System.nanoTime() - end < 0
                    ? Optional.empty()
                    : Optional.of(killed("took longer than " + command.within().toSeconds() + " s"));
        }
        String last = output.lastLine(0, secret);
        close();
        int code = process.exitCode().orElse(0);
        return Optional.of(
                code == 0
                        ? new Outcome(true, last)
                        : new Outcome(false, ended(code) + (last.isEmpty() ? "" : ": " + last)));
    }

    private Outcome killed(String why) throws IOException {
        close();
        return new Outcome(false, why);
    }

    /** An exit code in words: a shell tells a signal by adding 128. */
    static String ended(int code) {
        return code > 128 && code <= 128 + 64 ? "was ended by signal " + (code - 128) : "ended with exit code " + code;
    }

    /** Waits for its end. */
    Outcome await() throws IOException {
        try (this) {
            Optional<Outcome> outcome = poll();
            while (outcome.isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(POLL_PAUSE);
                outcome = poll();
            }
            return outcome.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + command.words().get(0) + " ran", e);
        }
    }

    /** Kills it if it still runs, with all that it started. */
    @Override
    public void close() throws IOException {
        process.kill();
        Files.deleteIfExists(record);
    }
}
