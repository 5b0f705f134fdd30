package org.bowline.shell.server;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Thrown when a command writes output after its client has disconnected. This exception is unchecked because print
 * streams swallow {@link IOException}, so the command would otherwise run forever.
 */
final class ClientGoneException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    ClientGoneException() {
        this(new IOException("the client has disconnected"));
    }

    private ClientGoneException(IOException cause) {
        super(cause);
        // Some of Karaf's commands collect one for each item that they print, and then log them all.
        setStackTrace(new StackTraceElement[0]);
        cause.setStackTrace(new StackTraceElement[0]);
    }
}
