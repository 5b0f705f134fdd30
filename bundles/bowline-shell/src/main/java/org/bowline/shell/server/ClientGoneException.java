package org.bowline.shell.server;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Thrown when a command writes output after its client has disconnected. Unchecked, because print streams swallow an
 * {@link IOException}, which would let the command run forever.
 */
final class ClientGoneException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    ClientGoneException() {
        super(new IOException("the client has disconnected"));
    }
}
