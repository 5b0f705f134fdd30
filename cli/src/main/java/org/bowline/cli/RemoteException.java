package org.bowline.cli;

import java.io.IOException;

/** Why an agent on another machine cannot be used. The message says what to do. */
final class RemoteException extends IOException {
    static final int USAGE = 2;
    static final int NOT_ALLOWED = 3;
    static final int NO_AGENT = 7;
    private static final long serialVersionUID = 1L;

    /** The exit code. */
    final int code;

    RemoteException(int code, String message) {
        super(message);
        this.code = code;
    }
}
