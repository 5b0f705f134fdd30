package org.bowline.base.release;

import java.io.IOException;

/**
 * Thrown when a file is not a release, or does not match what its publisher signed. The message is a phrase that
 * follows the file name, such as "is truncated".
 */
public final class ReleaseFormatException extends IOException {
    private static final long serialVersionUID = 1;
    private static final int MAX_MESSAGE_LENGTH = 500; // characters; the message may quote untrusted input

    public ReleaseFormatException(String message) {
        super(message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH) + "…");
    }
}
