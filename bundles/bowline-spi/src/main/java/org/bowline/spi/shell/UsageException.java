package org.bowline.spi.shell;

import org.apache.karaf.shell.support.CommandException;

/** Thrown for an invalid command line. The command exits with code 2. */
public final class UsageException extends CommandException {
    private static final long serialVersionUID = 1L;

    /** @param message what is wrong and how to correct it */
    public UsageException(String message) {
        super(TerminalSanitizer.text(message), TerminalSanitizer.text(message));
    }
}
