package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the client as a script would, from an otherwise empty directory. Each call checks the exit code. */
public final class Laptop {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Set<String> validated = new HashSet<>();
    private final Path folder;

    public Laptop(Path folder) throws IOException {
        this.folder = folder;
        install("bin/bowline");
        install("lib/bowline/bowline-cli.jar");
    }

    /** Copies a file or directory from the installation directory. */
    public void install(String part) throws IOException {
        try (Stream<Path> all = Files.walk(TestAgents.home().resolve(part))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve(TestAgents.home().relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Runs the client with the given standard input. */
    public Shell.Outcome run(int exitCode, String input, String... words) throws Exception {
        ProcessBuilder client = new ProcessBuilder(folder.resolve("bin/bowline").toString());
        client.command().addAll(List.of(words));
        return run(exitCode, input, client);
    }

    private Shell.Outcome run(int exitCode, String input, ProcessBuilder client) throws Exception {
        client.directory(folder.toFile()).environment().put("XDG_CONFIG_HOME", folder.toString());
        Shell.Outcome outcome = Shell.run(client, input);
        assertThat(outcome.exitCode()).as("%s: %s", client.command(), outcome).isEqualTo(exitCode);
        return outcome;
    }

    /** Runs a command on the given host. */
    public Shell.Outcome on(int exitCode, String host, String... command) throws Exception {
        return run(
                exitCode,
                "",
                Stream.concat(Stream.of("--host", host), Stream.of(command)).toArray(String[]::new));
    }

    /** Runs a command on the given host, and redirects its output to a file. */
    void save(String file, String host, String command) throws Exception {
        String line = "bin/bowline --host %s %s >%s".formatted(host, command, file);
        run(0, "", new ProcessBuilder("sh", "-c", line));
    }

    /**
     * Runs a command on the given host with {@code -o json}, and checks that it prints exactly one JSON object.
     *
     * @param line the command and its arguments, separated by spaces
     */
    JsonNode json(int exitCode, String host, String line) throws Exception {
        String[] command = (line + " -o json").split(" ");
        String output = on(exitCode, host, command).output();
        JsonNode printed = JSON.readTree(output);
        assertThat(printed.isObject()).as("%s: %s", line, output).isTrue();
        validated.add(command[0]);
        return printed;
    }

    /** The commands whose JSON output has been validated so far. */
    Set<String> validated() {
        return Set.copyOf(validated);
    }
}
