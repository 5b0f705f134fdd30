package org.bowline.cli.release;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.bowline.cli.CliException;
import org.jspecify.annotations.Nullable;

/** The arguments of a command, one after the other; {@code --option=value} is two of them. */
final class CommandLine {
    private final Iterator<String> arguments;
    private final String command;
    private @Nullable String value; // given with the last option, and not taken yet

    CommandLine(String command, List<String> arguments) {
        this.command = command;
        this.arguments = arguments.iterator();
    }

    /** Whether there is one more. */
    boolean more() throws CliException {
        if (value != null) {
            throw wrong("\"" + value + "\" is a value of an option that takes none");
        }
        return arguments.hasNext();
    }

    /** The next option or operand. */
    String next() {
        String argument = arguments.next();
        int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
        if (equals < 0) {
            return argument;
        }
        value = argument.substring(equals + 1);
        return argument.substring(0, equals);
    }

    /** The value of the option that came last. */
    String value(String option) throws CliException {
        String given = value;
        value = null;
        if (given == null && arguments.hasNext()) {
            given = arguments.next();
        }
        if (given == null) {
            throw wrong(option + " needs a value");
        }
        return given;
    }

    /** An operand, or the value of an option, as a path. */
    Path path(String argument) throws CliException {
        if (argument.startsWith("-")) {
            throw wrong("unknown option " + argument);
        }
        try {
            return Path.of(argument);
        } catch (InvalidPathException e) {
            throw wrong(e.getMessage());
        }
    }

    /** The path of a file to read, which must be there. */
    Path input(String argument) throws CliException {
        Path file = path(argument);
        if (!Files.isRegularFile(file)) {
            throw CliException.notFound("There is no file " + file, "Name one that is there");
        }
        return file;
    }

    /** The path of a file to write, whose folder must be there. */
    Path output(String argument) throws CliException {
        Path file = path(argument).toAbsolutePath();
        if (Files.isDirectory(file) || !Files.isDirectory(file.resolveSibling(""))) {
            throw CliException.notFound(
                    Files.isDirectory(file) ? file + " is a folder" : "There is no folder " + file.getParent(),
                    "Name a file in a folder that is there");
        }
        return Path.of(argument);
    }

    /** Requires an option or operand. */
    <T> T needed(@Nullable T given, String what) throws CliException {
        if (given == null) {
            throw wrong(what + " is missing");
        }
        return given;
    }

    CliException wrong(String why) {
        return CliException.usage(why, "Try bin/bowline " + command + " --help");
    }
}
