package org.bowline.itests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs an external program. */
public final class ExternalProgram {
    private ExternalProgram() {}

    /** Runs the command and returns its output; fails if the exit code is not zero. */
    public static String run(String... command) throws IOException {
        return run(List.of(command));
    }

    /** Runs the command and returns its output; fails if the exit code is not zero. */
    public static String run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(command + " ended with " + process.exitValue() + ": " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return output;
    }
}
