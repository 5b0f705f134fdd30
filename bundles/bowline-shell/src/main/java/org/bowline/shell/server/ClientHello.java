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
import org.apache.karaf.shell.api.console.Registry;
import org.bowline.base.json.Json;
import org.bowline.base.shell.ShellFrame;

/**
 * The first message of a client.
 *
 * @param term type of its terminal, such as {@code xterm-256color}
 * @param columns of its terminal
 * @param rows of its terminal
 * @param input whether its standard input is a terminal
 * @param output whether its standard output is a terminal
 * @param cwd its working directory: relative file names are meant from there
 * @param env the few variables that matter to output
 * @param files the size of each file that the command names and the client can send
 * @param command one command with its arguments, or one element that is a whole line; empty to open a session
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

    /** Fills in what the JSON lacks. */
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
            throw new IOException("a client began with " + frame.type() + " instead of a hello");
        }
        return Json.MAPPER.readValue(frame.bytes(), ClientHello.class);
    }

    /** Whether a session is wanted, not one command. */
    boolean interactive() {
        return command.isEmpty();
    }

    /** Where relative file names are meant from; the root if the agent's locale cannot name it. */
    Path directory() {
        try {
            return Path.of(cwd).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            return Path.of("/");
        }
    }

    /**
     * The text of the shell command. One word alone is a whole line and taken as it is, with its pipes. Of several
     * words each is taken literally, since the client's own shell has parsed them already.
     */
    String line() {
        return command.size() == 1
                ? command.get(0)
                : command.get(0)
                        + command.stream().skip(1).map(ClientHello::literal).collect(Collectors.joining(" ", " ", ""));
    }

    private static String literal(String word) {
        boolean plain = word.matches("[A-Za-z0-9_@+:,./-]+") && !word.contains("//"); // that begins a comment
        return plain ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The commands in the line that the shell knows, and nothing else of it: an argument may be a secret. */
    List<String> commandNames(Registry registry) {
        Set<String> known = new HashSet<>();
        for (Command one : registry.getCommands()) {
            known.add(one.getName());
            known.add(one.getScope() + ":" + one.getName());
        }
        return Stream.of(command.get(0).split("[|;&(){}\n]"))
                .map(part -> part.strip().split("\\s", 2)[0])
                .filter(known::contains)
                .distinct()
                .toList();
    }

    /** Whether colours are welcome. */
    boolean colours() {
        return output
                && !"dumb".equals(term)
                && env.getOrDefault("NO_COLOR", "").isEmpty();
    }

    private static int within(int size, int otherwise) {
        return size < 1 || size > 10_000 ? otherwise : size;
    }
}
