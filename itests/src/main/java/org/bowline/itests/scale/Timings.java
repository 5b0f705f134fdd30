package org.bowline.itests.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects durations in milliseconds and reports the median and the maximum. Not thread-safe. */
final class Timings {
    private final List<Double> all = new ArrayList<>();

    void add(double millis) {
        all.add(millis);
    }

    /** Returns the given quantile. */
    private double at(double share) {
        List<Double> sorted = all.stream().sorted().toList();
        int rank = (int) Math.ceil(share * sorted.size()) - 1;
        return sorted.get(Math.max(0, rank));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "p50 %.0f ms, p90 %.0f ms, p99 %.0f ms, longest %.0f ms of %d",
                at(0.5),
                at(0.9),
                at(0.99),
                at(1),
                all.size());
    }
}
