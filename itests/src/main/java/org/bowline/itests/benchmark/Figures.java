package org.bowline.itests.benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The results of one run, as a table row. Not thread-safe. */
final class Figures {
    private static final int MIN_WIDTH = 7; // characters

    private final Map<String, Double> columns = new LinkedHashMap<>();
    private String remarks = "";

    Figures put(String column, double value) {
        columns.put(column, value);
        return this;
    }

    double get(String column) {
        return Objects.requireNonNull(columns.get(column), column);
    }

    /** Appends a note to the row. */
    Figures remark(String text) {
        remarks += "  " + text;
        return this;
    }

    /** Returns the median of each column. All runs must have the same columns. */
    static Figures median(List<Figures> runs) {
        Figures median = new Figures();
        for (String column : runs.get(0).columns.keySet()) {
            double[] sorted =
                    runs.stream().mapToDouble(run -> run.get(column)).sorted().toArray();
            median.put(column, (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2);
        }
        return median;
    }

    String header() {
        return columns.keySet().stream().map(column -> cell(column, column)).collect(Collectors.joining(" | "));
    }

    @Override
    public String toString() {
        return columns.keySet().stream()
                        .map(column -> cell(column, String.format(Locale.ROOT, "%.3f", columns.get(column))))
                        .collect(Collectors.joining(" | "))
                + remarks;
    }

    private static String cell(String column, String text) {
        return String.format("%" + Math.max(MIN_WIDTH, column.length()) + "s", text);
    }
}
