package org.bowline.graphs.store;

import java.util.List;
import java.util.Locale;

/** A kind of thing that has graphs. */
public enum SubjectKind {
    HOST(100),
    APPLICATION(200),
    VOLUME(500);

    private final int limit;

    SubjectKind(int limit) {
        this.limit = limit;
    }

    /** Returns how many subjects of this kind a host records. */
    public int limit() {
        return limit;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public List<Metric> metrics() {
        return switch (this) {
            case HOST ->
                List.of(
                        Metric.CPU_PERCENT,
                        Metric.MEMORY,
                        Metric.MEMORY_TOTAL,
                        Metric.DISK,
                        Metric.DISK_TOTAL,
                        Metric.RECEIVED,
                        Metric.SENT);
            case APPLICATION ->
                List.of(Metric.CPU_CORES, Metric.MEMORY, Metric.HEALTHY, Metric.DEGRADED, Metric.DOWN, Metric.STOPPED);
            case VOLUME -> List.of(Metric.SIZE);
        };
    }
}
