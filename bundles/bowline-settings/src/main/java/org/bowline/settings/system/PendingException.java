package org.bowline.settings.system;

import java.io.IOException;

/** A setting is not applied yet, and will be without anybody's help. */
public final class PendingException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param reason what it waits for, a sentence for people */
    public PendingException(String reason) {
        super(reason);
    }
}
