package org.bowline.base.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** Runs short-lived operating system commands. */
public final class SystemProgram {
    /** The time that a program gets unless the caller sets another. */
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    private SystemProgram() {}

    /**
     * Runs a program and waits up to a minute for it to exit.
     *
     * @param command the name to use in error messages
     * @param commandLine the program and its arguments
     * @param ignoredExitCode matches the non-zero exit codes that count as success
     * @throws IOException if the program fails; the message contains the last line of its output
     */
    public static void run(String command, List<String> commandLine, IntPredicate ignoredExitCode) throws IOException {
        query(command, commandLine, ignoredExitCode);
    }

    /** Like {@link #run}, but returns the output without surrounding white space. */
    public static String query(String command, List<String> commandLine, IntPredicate ignoredExitCode)
            throws IOException {
        return query(command, commandLine, ignoredExitCode, TIMEOUT);
    }

    /** Like {@link #query(String, List, IntPredicate)}, but with the given timeout. */
    public static String query(String command, List<String> commandLine, IntPredicate ignoredExitCode, Duration timeout)
            throws IOException {
        Path output = Files.createTempFile("bowline-command", null);
        try {
            Process process = new ProcessBuilder(commandLine)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new IOException(command + " timed out after " + timeout.toSeconds() + " s");
            }
            int code = process.exitValue();
            String text = Files.readString(output, StandardCharsets.ISO_8859_1).strip();
            String last = text.substring(text.lastIndexOf('\n') + 1).strip();
            if (code != 0 && !ignoredExitCode.test(code)) {
                throw new IOException(
                        command + " failed: " + (last.isEmpty() ? "the program produced no output" : last));
            }
            return text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command + " was interrupted", e);
        } finally {
            Files.delete(output);
        }
    }
}
