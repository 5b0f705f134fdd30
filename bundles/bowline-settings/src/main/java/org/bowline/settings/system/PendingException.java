package org.bowline.settings.system;

import java.io.IOException;

/** Thrown when a setting has not been applied yet, but will be applied automatically later. */
public final class PendingException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param reason a user-facing sentence that explains the delay */
    public PendingException(String reason) {
        super(reason);
    }
}
