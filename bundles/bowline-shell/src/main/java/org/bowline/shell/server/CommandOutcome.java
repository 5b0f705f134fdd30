package org.bowline.shell.server;

import java.io.EOFException;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.apache.karaf.shell.support.CommandException;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.spi.shell.TerminalSanitizer;
import org.jspecify.annotations.Nullable;

/**
 * How one command ended.
 *
 * @param code the exit code
 * @param message what to say of it on standard error, a line or a few; empty if all was said
 */
record CommandOutcome(int code, String message) {
    static final int USAGE = 2;
    static final int NOT_FOUND = 127; // as POSIX shells say it
    static final int INTERRUPTED = 130;

    /** Of a command that returned; an integer is its exit code. */
    static CommandOutcome of(Object result) {
        return new CommandOutcome(result instanceof Integer code ? code & 0xff : 0, "");
    }

    static CommandOutcome notFound(String message) {
        return new CommandOutcome(NOT_FOUND, message + "\nList the commands with: bin/bowline help");
    }

    /** Of a command that failed. */
    static CommandOutcome of(Throwable thrown) {
        if (thrown instanceof RefusedException refused) {
            return new CommandOutcome(
                    refused.refusal().exitCode(),
                    TerminalSanitizer.text(refused.refusal().title()
                            + ": "
                            + refused.detail()
                            + "\n"
                            + refused.refusal().fix()));
        }
        if (thrown instanceof CommandException usage) {
            return new CommandOutcome(USAGE, usage.getNiceHelp().strip());
        }
        if (thrown instanceof InterruptedException
                || thrown instanceof CancellationException
                || thrown instanceof ClientGoneException) {
            return new CommandOutcome(INTERRUPTED, "");
        }
        if (thrown instanceof IllegalArgumentException
                && String.valueOf(thrown.getMessage()).startsWith("Cannot coerce ")) {
            // how gogo says that a command which is a plain method got the wrong arguments
            return new CommandOutcome(
                    USAGE, TerminalSanitizer.text("The command takes other arguments: " + thrown.getMessage()));
        }
        Throwable cause = thrown.getCause();
        if (cause != null && (thrown instanceof InvocationTargetException || thrown instanceof EOFException)) {
            return of(cause); // as gogo wraps what its built-in commands and its parser throw
        }
        if (isLoopControl(thrown)) {
            return new CommandOutcome(USAGE, "break and continue work only inside a loop.");
        }
        // gogo does not export its exceptions.
        return switch (thrown.getClass().getSimpleName()) {
            case "CommandNotFoundException" -> notFound(thrown.getMessage());
            case "SyntaxError", "EOFError" ->
                new CommandOutcome(USAGE, "The command cannot be read: " + thrown.getMessage());
            case "Exception" -> // what the command throw makes
                new CommandOutcome(1, TerminalSanitizer.text(Objects.toString(thrown.getMessage(), "")));
            default ->
                new CommandOutcome(
                        1,
                        TerminalSanitizer.text(
                                Refusal.INTERNAL.title() + ": " + thrown + "\n" + Refusal.INTERNAL.fix()));
        };
    }

    /** Whether it is what {@code break} and {@code continue} throw. */
    static boolean isLoopControl(@Nullable Throwable thrown) {
        return thrown != null && thrown.getClass().getSimpleName().matches("(Break|Continue)Exception");
    }
}
