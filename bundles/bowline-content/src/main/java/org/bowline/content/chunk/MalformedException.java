package org.bowline.content.chunk;

import java.io.IOException;

/** Thrown for a manifest that a well-behaved host would never write. Retrying does not help. */
public final class MalformedException extends IOException {
    private static final long serialVersionUID = 1L;

    public MalformedException(String message) {
        super(message);
    }

    MalformedException(String message, Exception cause) {
        super(message, cause);
    }
}
