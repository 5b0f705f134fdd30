package org.bowline.shell.server;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.console.Command;
import org.bowline.base.json.Json;
import org.bowline.base.shell.ShellFrame;

/**
 * The first message from a client.
 *
 * @param term the terminal type, such as {@code xterm-256color}
 * @param columns the terminal width
 * @param rows the terminal height
 * @param input whether the client's standard input is a terminal
 * @param output whether the client's standard output is a terminal
 * @param cwd the client's working directory, against which relative file names are resolved
 * @param env the environment variables that affect output
 * @param files the sizes of the files that are named on the command line and that the client can send
 * @param command a command and its arguments, or a single element with a whole command line; empty for an interactive
 *     session
 */
record ClientHello(
        String term,
        int columns,
        int rows,
        boolean input,
        boolean output,
        String cwd,
        Map<String, String> env,
        Map<String, Long> files,
        List<String> command) {

    /** Applies defaults for fields that are missing from the JSON. */
    ClientHello {
        term = term == null || !term.matches("[A-Za-z0-9+._-]{1,64}") ? "dumb" : term;
        columns = within(columns, 80);
        rows = within(rows, 24);
        cwd = Objects.requireNonNullElse(cwd, "/");
        env = env == null ? Map.of() : Map.copyOf(env);
        files = files == null ? Map.of() : Map.copyOf(files);
        command = command == null ? List.of() : List.copyOf(command);
    }

    static ClientHello of(ShellFrame frame) throws IOException {
        if (frame.type() != ShellFrame.HELLO) {
            throw new IOException("expected a hello frame from the client, but got " + frame.type());
        }
        return Json.read(frame.bytes(), ClientHello.class);
    }

    /** Whether the client requests an interactive session rather than a single command. */
    boolean interactive() {
        return command.isEmpty();
    }

    /** Returns the client's working directory, or the root directory if the agent's locale cannot encode its name. */
    Path directory() {
        try {
            return Path.of(cwd).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            return Path.of("/");
        }
    }

    /**
     * Returns the command line. A single argument is treated as a complete command line and may contain pipes. Multiple
     * arguments are quoted, because the client's own shell has already parsed them.
     */
    String line() {
        return command.size() == 1
                ? command.get(0)
                : command.get(0)
                        + command.stream().skip(1).map(ClientHello::literal).collect(Collectors.joining(" ", " ", ""));
    }

    private static String literal(String word) {
        boolean plain = word.matches("[A-Za-z0-9_@+:,./-]+") && !word.contains("//"); // two slashes start a comment
        return plain ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /**
     * Returns the names of the known commands in the command line. Arguments are never included, because they may
     * contain secrets.
     */
    List<String> commandNames(ModuleCommands commands) {
        Set<String> known = new HashSet<>();
        for (Command one : commands.registry().getCommands()) {
            known.add(one.getName());
            known.add(one.getScope() + ":" + one.getName());
        }
        return Stream.of(commands.join(command).get(0).split("[|;&(){}\n]"))
                .map(part ->
                        commands.join(List.of(part.strip().split("\\s+", 3))).get(0))
                .filter(known::contains)
                .distinct()
                .toList();
    }

    /** Whether the output may be coloured. */
    boolean colours() {
        return output
                && !"dumb".equals(term)
                && env.getOrDefault("NO_COLOR", "").isEmpty();
    }

    private static int within(int size, int fallback) {
        return size < 1 || size > 10_000 ? fallback : size;
    }
}
