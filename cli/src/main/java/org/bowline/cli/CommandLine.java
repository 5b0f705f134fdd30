package org.bowline.cli;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.ListIterator;
import org.jspecify.annotations.Nullable;

/** Iterates over the arguments of a command. {@code --option=value} counts as two arguments. */
public final class CommandLine {
    private final ListIterator<String> arguments;
    private final String command;
    private @Nullable String value; // the value of the last --option=value, until it is consumed

    public CommandLine(String command, List<String> arguments) {
        this.command = command;
        this.arguments = arguments.listIterator();
    }

    /** Returns whether there are more arguments. */
    public boolean more() throws CliException {
        if (value != null) {
            throw usageError("unexpected value \"" + value + "\" for an option that takes no value");
        }
        return arguments.hasNext();
    }

    /** Returns the next option or operand. */
    public String next() {
        String argument = arguments.next();
        int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
        if (equals < 0) {
            return argument;
        }
        value = argument.substring(equals + 1);
        return argument.substring(0, equals);
    }

    /** Returns whether the next argument, or the value of the current option, matches. Consumes nothing. */
    public boolean nextMatches(String regex) {
        if (value != null || !arguments.hasNext()) {
            return value != null && value.matches(regex);
        }
        arguments.next();
        return arguments.previous().matches(regex);
    }

    /** Returns the value of the current option. */
    public String value(String option) throws CliException {
        String given = value;
        value = null;
        if (given == null && arguments.hasNext()) {
            given = arguments.next();
        }
        if (given == null) {
            throw usageError(option + " needs a value");
        }
        return given;
    }

    /** Converts an operand or an option value to a path. */
    public Path path(String argument) throws CliException {
        if (argument.startsWith("-")) {
            throw usageError("unknown option " + argument);
        }
        try {
            return Path.of(argument);
        } catch (InvalidPathException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the path of an input file, which must exist. */
    public Path input(String argument) throws CliException {
        Path file = path(argument);
        if (!Files.isRegularFile(file)) {
            throw CliException.notFound("File not found: " + file, "Check the path");
        }
        return file;
    }

    /** Returns the path of an output file, whose directory must exist. */
    public Path output(String argument) throws CliException {
        Path file = path(argument).toAbsolutePath();
        if (Files.isDirectory(file) || !Files.isDirectory(file.resolveSibling(""))) {
            throw CliException.notFound(
                    Files.isDirectory(file) ? file + " is a directory" : "Directory not found: " + file.getParent(),
                    "Specify a file in an existing directory");
        }
        return Path.of(argument);
    }

    /** Returns a required option or operand, or throws if it is missing. */
    public <T> T required(@Nullable T given, String what) throws CliException {
        if (given == null) {
            throw usageError(what + " is missing");
        }
        return given;
    }

    public CliException usageError(String message) {
        return CliException.usage(message, "Run \"bowline " + command + " --help\" for usage");
    }
}
