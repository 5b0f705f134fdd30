package org.bowline.cli.release;

import java.io.IOException;
import org.bowline.cli.ExitCode;

/** Why a command cannot be carried out, and what to do about it. */
public final class OfflineCommandException extends IOException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final String fix;

    private OfflineCommandException(int code, String message, String fix) {
        super(message);
        this.code = code;
        this.fix = fix;
    }

    static OfflineCommandException usage(String message, String fix) {
        return new OfflineCommandException(ExitCode.USAGE, message, fix);
    }

    static OfflineCommandException notFound(String message, String fix) {
        return new OfflineCommandException(ExitCode.NOT_FOUND, message, fix);
    }

    static OfflineCommandException unfit(String message, String fix) {
        return new OfflineCommandException(ExitCode.PRECONDITION, message, fix);
    }

    /** A command of the agent has failed with that exit code, and has printed why. */
    static OfflineCommandException ofAgent(int code, String message, String fix) {
        return new OfflineCommandException(code, message, fix);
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
