package org.bowline.volumes.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * The changes that a catalog contains. A takeover starts a new group from one host's state, which may be old, so a
 * serial number identifies a change only together with its group.
 *
 * @param lastSerials by the id of each group that has changed the catalog, the last serial number that it used
 */
public record History(Map<String, Long> lastSerials) {
    static final History EMPTY = new History(Map.of());

    public History {
        lastSerials = Map.copyOf(lastSerials);
    }

    long serial() {
        return lastSerials.values().stream().max(Comparator.naturalOrder()).orElse(0L);
    }

    History with(String group, long serial) {
        Map<String, Long> next = new HashMap<>(lastSerials);
        next.put(group, serial);
        return new History(next);
    }

    /** Returns whether the catalog has seen an assignment. Only then does its absence prove that it was withdrawn. */
    public boolean contains(CopyAssignment assignment) {
        return assignment.serial() <= lastSerials.getOrDefault(assignment.group(), 0L);
    }

    /** Returns the id of the group that used a serial number of this history. */
    String groupOf(long serial) {
        return lastSerials.entrySet().stream()
                .filter(last -> serial <= last.getValue())
                .min(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }
}
