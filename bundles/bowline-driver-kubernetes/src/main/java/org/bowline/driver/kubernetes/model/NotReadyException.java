package org.bowline.driver.kubernetes.model;

import java.io.IOException;

/** Thrown when a node has to wait for something that is expected to happen soon. The message names it. */
public final class NotReadyException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotReadyException(String message) {
        super(message);
    }
}
