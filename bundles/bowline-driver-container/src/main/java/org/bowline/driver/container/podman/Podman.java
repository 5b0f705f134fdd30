package org.bowline.driver.container.podman;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.base.json.Json;

/**
 * Podman's command line, as the agent's user and with the agent's environment. Its API socket would keep the
 * configuration of its start. Safe for use by any thread; calls wait for podman.
 *
 * @param program {@code podman}, unless a test has another
 * @param scratch a folder for what podman prints
 */
public record Podman(String program, Path scratch) {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int MAX_OUTPUT = 1 << 20; // bytes that are read

    /** Podman has ended with an error, which is the message. */
    static final class CommandFailedException extends IOException {
        private static final long serialVersionUID = 1L;

        CommandFailedException(String message) {
            super(message);
        }
    }

    /**
     * What podman knows of a container.
     *
     * @param pid of its process; zero unless podman believes that it runs
     * @param monitor the pid of conmon, which records its end
     * @param address of its own network; empty if it has none
     */
    record ContainerState(
            long pid,
            long monitor,
            boolean exited,
            int exitCode,
            boolean outOfMemory,
            String address,
            JsonNode labels) {
        String label(String name) {
            return labels.path(name).asText();
        }
    }

    /** A command under way. Its output goes to files, so that it goes on without the agent. */
    record Call(Process process, Path out, Path errors) {
        /** Waits for its end, and answers its standard output. */
        String await(Duration limit) throws IOException {
            try {
                if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IOException("podman took longer than " + limit.toSeconds() + " s");
                }
                if (process.exitValue() != 0) {
                    String last = text(errors)
                            .strip()
                            .lines()
                            .reduce("exit code " + process.exitValue(), (before, line) -> line);
                    throw new CommandFailedException(
                            last.replaceFirst("^Error: ", "").replaceAll("\\b([0-9a-f]{12})[0-9a-f]{52}\\b", "$1"));
                }
                return text(out).strip();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while podman ran");
            } finally {
                cancel();
            }
        }

        void cancel() throws IOException {
            process.destroy();
            Files.deleteIfExists(out);
            Files.deleteIfExists(errors);
        }

        private static String text(Path file) throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                return new String(in.readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8);
            }
        }
    }

    /** Does not wait. The caller awaits or cancels it. */
    Call start(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(arguments);
        Path out = Files.createTempFile(Files.createDirectories(scratch), "out", "");
        Path errors = Files.createTempFile(scratch, "errors", "");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile())
                .redirectError(errors.toFile());
        builder.environment().remove("NOTIFY_SOCKET"); // or podman would tell systemd that conmon is the agent
        try {
            return new Call(builder.start(), out, errors);
        } catch (IOException e) {
            Files.delete(out);
            Files.delete(errors);
            throw new IOException("podman cannot be started; is it installed?", e);
        }
    }

    String run(List<String> arguments) throws IOException {
        return start(arguments).await(TIMEOUT);
    }

    String run(String... arguments) throws IOException {
        return run(List.of(arguments));
    }

    /** Such as {@code 4.3.1}. */
    public String version() throws IOException {
        return start(List.of("version", "--format={{.Client.Version}}")).await(Duration.ofSeconds(8));
    }

    /** Empty if there is no such container. */
    Optional<ContainerState> inspect(String container) throws IOException {
        JsonNode found;
        try {
            found = Json.MAPPER.readTree(run("container", "inspect", container)).path(0);
        } catch (CommandFailedException e) {
            if (String.valueOf(e.getMessage()).contains("no such")) {
                return Optional.empty();
            }
            throw e;
        }
        JsonNode state = found.path("State");
        return Optional.of(new ContainerState(
                state.path("Running").asBoolean() ? state.path("Pid").asLong() : 0,
                state.path("ConmonPid").asLong(),
                List.of("exited", "stopped").contains(state.path("Status").asText()),
                state.path("ExitCode").asInt(),
                state.path("OOMKilled").asBoolean(),
                found.at("/NetworkSettings/IPAddress").asText(),
                found.at("/Config/Labels")));
    }
}
