package org.bowline.base.application;

import java.util.ArrayDeque;
import java.util.Deque;

/** Interprets the paths in a chart archive as Helm does. */
public final class ChartPaths {
    private ChartPaths() {}

    /**
     * Returns the path of a member within the chart. Helm drops the first segment even if it is a dot, so
     * {@code ./Chart.yaml} is the chart's own file, and {@code ./web/Chart.yaml} is not.
     */
    public static String inChart(String member) {
        String[] segments = member.split("[/\\\\]", -1);
        Deque<String> path = new ArrayDeque<>();
        for (int i = 1; i < segments.length; i++) {
            String segment = segments[i];
            if (segment.equals("..") && !path.isEmpty() && !path.getLast().equals("..")) {
                path.removeLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                path.addLast(segment);
            }
        }
        return String.join("/", path);
    }
}
