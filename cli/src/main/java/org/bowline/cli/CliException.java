package org.bowline.cli;

import java.io.IOException;
import java.io.PrintStream;

/** Thrown when the client cannot run a command. The message ends with a suggested fix. */
public final class CliException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int code;

    CliException(int code, String message) {
        super(message);
        this.code = code;
    }

    /** @param code the exit code */
    public CliException(int code, String message, String fix) {
        this(code, message + "\n" + fix);
    }

    /** Creates an exception with the exit code {@link ExitCode#USAGE}. */
    public static CliException usage(String message, String fix) {
        return new CliException(ExitCode.USAGE, message, fix);
    }

    /** Creates an exception with the exit code {@link ExitCode#NOT_FOUND}. */
    public static CliException notFound(String message, String fix) {
        return new CliException(ExitCode.NOT_FOUND, message, fix);
    }

    /** Creates an exception with the exit code {@link ExitCode#PRECONDITION}. */
    public static CliException preconditionFailed(String message, String fix) {
        return new CliException(ExitCode.PRECONDITION, message, fix);
    }

    /** Returns the exit code. */
    public int code() {
        return code;
    }

    /** Prints the message, and returns the exit code. */
    public int report(PrintStream err) {
        err.println("bowline: " + getMessage());
        return code;
    }
}
