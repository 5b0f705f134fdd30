package org.bowline.cli;

/** The exit codes that the client gives by itself. The agent's commands give the same ones, and more. */
public final class ExitCode {
    /** Something unexpected failed. */
    public static final int INTERNAL = 1;

    /** The command line, or a name or version on it, is not right. */
    public static final int USAGE = 2;

    /** This user or this token may not use the agent. */
    public static final int NOT_ALLOWED = 3;

    /** A file is not there. */
    public static final int NOT_FOUND = 4;

    /** A file is there, but not what it should be. */
    public static final int PRECONDITION = 5;

    /** The agent does not answer. */
    public static final int NO_AGENT = 7;

    private ExitCode() {}
}
