package org.bowline.graphs.store;

import java.time.Instant;
import java.util.Map;

/**
 * The points of one subject in one range.
 *
 * @param end the end of the last interval, by this host's current clock. That interval may still be in progress
 * @param values the average in each interval, oldest first; NaN in a gap
 */
public record TimeSeries(Instant end, Map<Metric, double[]> values) {}
