package org.bowline.base.application;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Interprets the paths in a chart archive as Helm does. */
public final class ChartPaths {
    private ChartPaths() {}

    /**
     * Returns the path of a member within the chart. Helm drops the first segment even if it is a dot, so
     * {@code ./Chart.yaml} is the chart's own file, and {@code ./web/Chart.yaml} is not.
     */
    public static String inChart(String member) {
        return Arrays.stream(member.split("[/\\\\]", -1))
                .skip(1)
                .filter(segment -> !segment.isEmpty() && !segment.equals("."))
                .collect(Collectors.joining("/"));
    }
}
