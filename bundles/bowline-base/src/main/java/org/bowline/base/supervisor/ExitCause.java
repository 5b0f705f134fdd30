package org.bowline.base.supervisor;

import java.util.List;
import java.util.Optional;

/** Finds out from a program's output why it has exited. Called on the supervisor's thread, and must not block. */
public interface ExitCause {
    /** For a program whose last line is the best explanation. */
    ExitCause LAST_LINE = lines -> Optional.empty();

    /**
     * @param lines the last 64 KiB of what the process has written, oldest first and with its secret masked
     * @return the cause, or empty if the last line should be reported instead
     */
    Optional<String> find(List<String> lines);
}
