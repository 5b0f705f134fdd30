package org.bowline.cli;

/** The exit codes that the client itself returns. The agent's commands use the same codes, and a few more. */
public final class ExitCode {
    /** An unexpected error occurred. */
    public static final int INTERNAL = 1;

    /** The command line is invalid, or contains an invalid name or version. */
    public static final int USAGE = 2;

    /** The user or API token is not allowed to use the agent. */
    public static final int NOT_ALLOWED = 3;

    /** A file does not exist. */
    public static final int NOT_FOUND = 4;

    /** A file exists, but is invalid or unsuitable. */
    public static final int PRECONDITION = 5;

    /** The agent, or a server from which a file is downloaded, is unreachable. */
    public static final int NO_AGENT = 7;

    private ExitCode() {}
}
