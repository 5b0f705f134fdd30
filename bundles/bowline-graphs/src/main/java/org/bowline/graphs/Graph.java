package org.bowline.graphs;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.bowline.api.DisplayName;
import org.bowline.api.UntrustedText;
import org.bowline.api.identity.HostId;
import org.bowline.graphs.source.PodUsage;
import org.bowline.graphs.store.Range;
import org.jspecify.annotations.Nullable;

/**
 * The history of a host, an application or a volume.
 *
 * @param id the host's id, the application's {@code NAME@NAMESPACE}, or the volume's claim
 * @param recordedOn the name of the host that took the samples, and whose clock the times follow
 * @param approximate whether a host did not send its own graph, so this one shows what it had reported to the other
 *     host. Such values change only in noticeable steps, and the network is one gap
 * @param end the end of the last interval, which may still be in progress
 * @param stepSeconds the length of each interval
 * @param pods the current usage of an application's running pods: at most 200, those with the most memory first
 * @param snapshots when the volume's snapshots in the range were taken, oldest first. Deleted ones are not listed
 */
public record Graph(
        String id,
        String recordedOn,
        boolean approximate,
        Instant end,
        int stepSeconds,
        List<Series> series,
        List<PodUsage> pods,
        List<Instant> snapshots) {
    private static final int MAX_SERIES = 32;

    /** A browser cannot show times that are much further away. */
    private static final long MAX_EPOCH_SECOND = 1_000_000_000_000L;

    public Graph { // the value may come from another host
        id = UntrustedText.wellFormed(id);
        recordedOn = UntrustedText.wellFormed(recordedOn);
        series = List.copyOf(series);
        pods = List.copyOf(pods);
        snapshots = List.copyOf(snapshots);
        if (stepSeconds <= 0 || series.size() > MAX_SERIES) {
            throw new IllegalArgumentException("a graph needs a positive step, and at most " + MAX_SERIES + " series");
        }
        if (Math.abs(end.getEpochSecond()) > MAX_EPOCH_SECOND) {
            throw new IllegalArgumentException("a graph ends at " + end);
        }
    }

    /**
     * Returns only what a host can know about itself, so that a hostile one cannot speak for another.
     *
     * @throws IOException if the points do not cover the range
     */
    Graph asOwnGraphOf(HostId host, String name, Range range) throws IOException {
        if (stepSeconds != range.step()
                || series.stream().anyMatch(one -> one.values().size() != range.points())) {
            throw new IOException("the graph covers another period than was requested");
        }
        return new Graph(host.value(), name, false, end, stepSeconds, series, List.of(), List.of());
    }

    /**
     * The points of one metric.
     *
     * @param values the average in each interval, oldest first; null in a gap
     */
    public record Series(String metric, List<@Nullable Double> values) {
        private static final double PRECISION = 1e5;
        private static final double WHOLE_FROM = 1000;
        private static final int MAX_NAME = 40; // characters

        /** Far above any measurement, and low enough that a sum stays finite. */
        private static final double MAX_VALUE = 1e30;

        public Series {
            metric = DisplayName.sanitise(metric, MAX_NAME);
            values = Collections.unmodifiableList(new ArrayList<>(values));
            if (values.size() > Range.MONTH.points()) {
                throw new IllegalArgumentException("a series has " + values.size() + " points");
            }
            if (!values.stream().allMatch(value -> value == null || (value >= 0 && value <= MAX_VALUE))) {
                throw new IllegalArgumentException("a series has an impossible value");
            }
        }

        /** Turns NaN into null, and drops the digits that no page shows. */
        static Series of(String metric, double[] points) {
            List<@Nullable Double> values = new ArrayList<>();
            Arrays.stream(points).forEach(point -> values.add(Double.isNaN(point) ? null : round(point)));
            return new Series(metric, values);
        }

        private static Double round(double value) {
            return value >= WHOLE_FROM ? Math.rint(value) : Math.rint(value * PRECISION) / PRECISION;
        }
    }
}
