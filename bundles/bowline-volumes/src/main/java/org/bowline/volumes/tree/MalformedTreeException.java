package org.bowline.volumes.tree;

import java.io.IOException;

/** A snapshot's chunks are intact, but the host that wrote them violated the format or its limits. */
public final class MalformedTreeException extends IOException {
    private static final long serialVersionUID = 1L;

    MalformedTreeException(String problem) {
        super("the snapshot is malformed: " + problem);
    }

    /** Throws unless the condition holds. */
    public static void check(boolean condition, String problem) throws MalformedTreeException {
        if (!condition) {
            throw new MalformedTreeException(problem);
        }
    }
}
