package org.bowline.audit.wire;

import org.jspecify.annotations.Nullable;

/** The operations of {@code audit/1}. Each streams one item per raw log line, and returns an {@link End}. */
enum AuditRequest {
    /** Requests the newest lines, newest first. The argument is a {@link Page}. */
    PAGE,

    /** Requests all lines, oldest first. The argument is ignored. */
    ALL;

    /**
     * Selects the lines of a page.
     *
     * @param most the maximum number of lines
     * @param before the exclusive upper time bound, in milliseconds since the epoch; null for no bound
     * @param after the inclusive lower time bound, in milliseconds since the epoch; null for no bound
     */
    record Page(int most, @Nullable Long before, @Nullable Long after) {}

    /**
     * Marks the end of a complete response.
     *
     * @param more whether there are older lines
     * @param cut whether the page was truncated at the size limit; false if absent
     */
    record End(boolean more, boolean cut) {}
}
