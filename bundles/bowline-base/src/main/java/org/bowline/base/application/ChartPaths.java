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
        String[] segments = afterFirstSegment(member).split("[/\\\\]", -1);
        Deque<String> path = new ArrayDeque<>();
        for (String segment : segments) {
            if (segment.equals("..") && !path.isEmpty() && !path.getLast().equals("..")) {
                path.removeLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                path.addLast(segment);
            }
        }
        return String.join("/", path);
    }

    /** If a name has a backslash, Helm ends the first segment there, even after a slash. */
    private static String afterFirstSegment(String member) {
        int end = member.indexOf(member.contains("\\") ? '\\' : '/');
        return end < 0 ? "" : member.substring(end + 1);
    }
}
