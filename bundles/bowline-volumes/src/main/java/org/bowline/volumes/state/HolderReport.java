package org.bowline.volumes.state;

import java.util.Comparator;
import java.util.List;
import org.bowline.api.DisplayName;

/**
 * What a host publishes about its copies. It has completed all of its assignments with serial numbers from {@code from}
 * to {@code to}, except for the missing ones.
 *
 * @param group the id of the group that the serial numbers belong to
 * @param full whether nine tenths of the space for snapshots are used
 * @param problem why the last copy failed; empty if none did
 */
public record HolderReport(
        String group,
        long from,
        long to,
        List<Long> missing,
        long usedBytes,
        long freeBytes,
        boolean full,
        String problem) {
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

    boolean hasCompleted(long serial) {
        return from <= serial && serial <= to && !missing.contains(serial);
    }
}
