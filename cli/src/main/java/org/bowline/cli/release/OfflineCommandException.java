package org.bowline.cli.release;

import java.io.IOException;

/** Why a command cannot be carried out, and what to do about it. */
public final class OfflineCommandException extends IOException {
    private static final long serialVersionUID = 1;

    /** Exit code: the command line, or a name or version on it, is not right. */
    static final int USAGE = 2;

    /** Exit code: a file is not there. */
    static final int NOT_FOUND = 4;

    /** Exit code: a file is there, but not what it should be. */
    static final int PRECONDITION = 5;

    private final int code;
    private final String fix;

    private OfflineCommandException(int code, String message, String fix) {
        super(message);
        this.code = code;
        this.fix = fix;
    }

    static OfflineCommandException usage(String message, String fix) {
        return new OfflineCommandException(USAGE, message, fix);
    }

    static OfflineCommandException notFound(String message, String fix) {
        return new OfflineCommandException(NOT_FOUND, message, fix);
    }

    static OfflineCommandException unfit(String message, String fix) {
        return new OfflineCommandException(PRECONDITION, message, fix);
    }

    /** The exit code of the command. */
    public int code() {
        return code;
    }

    /** What to do. */
    public String fix() {
        return fix;
    }
}
