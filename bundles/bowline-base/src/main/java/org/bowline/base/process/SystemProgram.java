package org.bowline.base.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** Runs short-lived programs of the operating system. */
public final class SystemProgram {
    private static final int TIMEOUT = 60; // seconds

    private SystemProgram() {}

    /**
     * Runs a program and waits for it, for a minute at most.
     *
     * @param command what a failure calls it
     * @param harmless the exit codes besides 0 that are no failure
     * @throws IOException with the last line of its output if it fails
     */
    public static void run(String command, List<String> line, IntPredicate harmless) throws IOException {
        Path output = Files.createTempFile("bowline-command", null);
        try {
            Process process = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(TIMEOUT, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(command + " timed out after " + TIMEOUT + " s");
            }
            int code = process.exitValue();
            if (code != 0 && !harmless.test(code)) {
                throw new IOException(command + " failed: " + last(output));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command + " was interrupted", e);
        } finally {
            Files.delete(output);
        }
    }

    private static String last(Path output) throws IOException {
        List<String> lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
        return lines.isEmpty()
                ? "the program produced no output"
                : lines.get(lines.size() - 1).strip();
    }
}
