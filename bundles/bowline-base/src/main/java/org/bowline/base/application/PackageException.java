package org.bowline.base.application;

import java.io.IOException;

/** Thrown when a file is not an intact package. The message is a phrase that follows the file's name. */
public final class PackageException extends IOException {
    private static final long serialVersionUID = 1;

    private final Problem problem;

    /** What is wrong with the file. */
    public enum Problem {
        NOT_A_PACKAGE,
        TRUNCATED,
        CORRUPT
    }

    public PackageException(Problem problem, String message) {
        super(message);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
