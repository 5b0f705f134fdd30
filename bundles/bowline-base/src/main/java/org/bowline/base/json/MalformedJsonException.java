package org.bowline.base.json;

import java.io.IOException;
import tools.jackson.core.JacksonException;

/** Thrown if a document is not valid JSON, exceeds a limit or has the wrong shape. The message may quote it. */
public final class MalformedJsonException extends IOException {
    private static final long serialVersionUID = 1L;

    MalformedJsonException(String message) {
        super(message);
    }

    MalformedJsonException(String message, JacksonException cause) {
        super(message, cause);
    }
}
