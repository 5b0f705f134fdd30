package org.bowline.registry;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** An error as defined in the "Error Codes" section of the specification. */
final class RegistryException extends IOException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    RegistryException(int status, String code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    int status() {
        return status;
    }

    /** Returns the JSON response body. */
    Object body() {
        return Map.of("errors", List.of(Map.of("code", code, "message", String.valueOf(getMessage()))));
    }
}
