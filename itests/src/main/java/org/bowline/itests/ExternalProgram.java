package org.bowline.itests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
        return run(command, ProcessBuilder.Redirect.INHERIT);
    }

    /** Like {@link #run(List)}, but the error output is included in the exception instead of being printed. */
    public static String capture(List<String> command) throws IOException {
        Path errors = Files.createTempFile("bowline-stderr-", "");
        try {
            return run(command, ProcessBuilder.Redirect.to(errors.toFile()));
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + "\n" + new String(Files.readAllBytes(errors), StandardCharsets.UTF_8), e);
        } finally {
            Files.delete(errors);
        }
    }

    private static String run(List<String> command, ProcessBuilder.Redirect errors) throws IOException {
        Process process = new ProcessBuilder(command).redirectError(errors).start();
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
