package org.bowline.cli.pack;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.cli.CliException;

/**
 * Runs another program with limits on its time and output.
 *
 * @param fix what the user should do if the program is missing
 */
record Program(String name, String fix, Map<String, String> environment, Duration timeout) {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int MAX_OUTPUT = 64 << 20; // bytes
    private static final int MAX_ERRORS = 4 << 10;

    /** @param errors the start of the standard error stream */
    record Result(boolean succeeded, String output, String errors) {}

    /** Blocks until the program exits. The output stays in memory, because it may contain secrets. */
    Result run(List<String> arguments, String input) throws IOException {
        List<String> command = new ArrayList<>(List.of(locate()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        Process process = builder.start();
        var exit = process.onExit().copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        var _ = exit.whenComplete((exited, expired) -> kill(process));
        var errors = CompletableFuture.supplyAsync(() -> errors(process), Thread::startVirtualThread);
        try (InputStream out = process.getInputStream()) {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            byte[] output = out.readNBytes(MAX_OUTPUT + 1);
            if (output.length > MAX_OUTPUT) {
                throw exceeded("produced more than " + (MAX_OUTPUT >> 20) + " MiB of output");
            }
            boolean succeeded = process.waitFor() == 0;
            if (exit.isCompletedExceptionally()) {
                throw exceeded("did not finish within " + timeout.toSeconds() + " s");
            }
            return new Result(succeeded, new String(output, StandardCharsets.UTF_8), errors.join());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(name + " was interrupted");
        } finally {
            kill(process);
        }
    }

    /** Uses the handle, because {@link Process#destroyForcibly} closes streams that may not have been read yet. */
    private static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private static String errors(Process process) {
        try (InputStream in = process.getErrorStream()) {
            String start = new String(in.readNBytes(MAX_ERRORS), StandardCharsets.UTF_8);
            in.transferTo(OutputStream.nullOutputStream());
            return start.replaceAll("[\\p{Cntrl}&&[^\n\t]]", "?").strip();
        } catch (IOException e) {
            return "cannot read the error message: " + e;
        }
    }

    private CliException exceeded(String what) {
        return CliException.preconditionFailed(
                name + " " + what + " and was stopped", "Check its input, such as the chart's templates, for loops");
    }

    private String locate() throws CliException {
        return Arrays.stream(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory).resolve(name))
                .filter(file -> file.getParent() != null && Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> CliException.notFound("Program not found: " + name, fix))
                .toString();
    }
}
