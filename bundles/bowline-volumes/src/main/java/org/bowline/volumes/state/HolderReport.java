package org.bowline.volumes.state;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.bowline.api.DisplayName;
import org.jspecify.annotations.Nullable;

/**
 * What a host publishes about its copies. It has completed all of its assignments with serial numbers from {@code from}
 * to {@code to}, except for the missing ones.
 *
 * @param group the id of the group that the serial numbers belong to
 * @param full whether nine tenths of the space for snapshots are used
 * @param problem why the last copy failed; empty if none did
 * @param verified when the host last checked the hashes of all of its chunks; null if it never has
 */
public record HolderReport(
        String group,
        long from,
        long to,
        List<Long> missing,
        long usedBytes,
        long freeBytes,
        boolean full,
        String problem,
        @Nullable Instant verified) {
    static final String KEY = "snapshots";
    private static final int MAX_MISSING = 30; // keeps the report within Presence.MAX_VALUE

    public HolderReport {
        missing = missing.stream().sorted(Comparator.reverseOrder()).toList();
        if (missing.size() > MAX_MISSING) {
            from = missing.get(MAX_MISSING) + 1;
            missing = missing.subList(0, MAX_MISSING);
        }
        problem = problem.isEmpty() ? "" : DisplayName.sanitise(problem, 140);
    }

    /** Creates the report of a host that has not verified its chunks. */
    public HolderReport(
            String group,
            long from,
            long to,
            List<Long> missing,
            long usedBytes,
            long freeBytes,
            boolean full,
            String problem) {
        this(group, from, to, missing, usedBytes, freeBytes, full, problem, null);
    }

    boolean hasCompleted(long serial) {
        return from <= serial && serial <= to && !missing.contains(serial);
    }
}
