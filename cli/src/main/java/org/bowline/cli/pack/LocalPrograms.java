package org.bowline.cli.pack;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bowline.cli.CliException;

/** Runs programs on this machine to find out about them. */
final class LocalPrograms {
    private static final int TIMEOUT_SECONDS = 60;

    private LocalPrograms() {}

    /** Returns whether this machine can run Linux programs for an architecture. */
    static boolean canRun(String architecture) {
        String own = System.getProperty("os.arch").replace("aarch64", "arm64");
        return System.getProperty("os.name").equals("Linux") && own.equals(architecture);
    }

    /**
     * Runs a command and returns its standard output and standard error. Blocks for at most a minute.
     *
     * @throws CliException if the command cannot be started, fails or times out
     */
    static String output(Workspace workspace, String... command) throws IOException {
        Path log = workspace.newFile();
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw failed(List.of(command), String.valueOf(e.getMessage()));
        }
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw failed(List.of(command), "no result after " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + command[0], e);
        } finally {
            process.destroyForcibly();
        }
        String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip();
        if (process.exitValue() != 0) {
            throw failed(List.of(command), "exit code " + process.exitValue() + ": " + output);
        }
        return output;
    }

    private static CliException failed(List<String> command, String reason) {
        return CliException.preconditionFailed(
                String.join(" ", command) + " failed: " + reason,
                "Check that the program is executable and runs on this machine");
    }
}
