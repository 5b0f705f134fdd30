package org.bowline.cli;

import java.io.IOException;

/** Why an agent on another machine cannot be used. The message says what to do. */
final class RemoteException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The exit code. */
    final int code;

    RemoteException(int code, String message) {
        super(message);
        this.code = code;
    }
}
