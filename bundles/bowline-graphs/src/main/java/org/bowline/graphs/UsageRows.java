package org.bowline.graphs;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import org.bowline.graphs.store.Metric;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.spi.metrics.UsageHistory.Row;
import org.bowline.spi.metrics.UsageHistory.Unit;
import org.jspecify.annotations.Nullable;

/** Reduces a graph to a few figures. All methods are pure functions. */
final class UsageRows {
    private UsageRows() {}

    /** @param name the subject's display name */
    static List<Row> of(SubjectKind kind, String name, List<Graph.Series> graph) {
        List<Row> rows = new ArrayList<>();
        for (Metric metric : kind.metrics()) {
            if (!metric.isState() && metric != Metric.MEMORY_TOTAL && metric != Metric.DISK_TOTAL) {
                List<@Nullable Double> values = values(graph, metric);
                DoubleSummaryStatistics known = statistics(values);
                boolean any = known.getCount() > 0;
                rows.add(new Row(
                        kind.label(),
                        name,
                        metric.id(),
                        metric.unit(),
                        values.isEmpty() ? null : values.get(values.size() - 1),
                        any ? known.getAverage() : null,
                        any ? known.getMax() : null));
            }
        }
        if (kind == SubjectKind.APPLICATION) {
            rows.add(new Row(kind.label(), name, "availability", Unit.PERCENT, null, availability(graph), null));
        }
        return rows;
    }

    /** Time in which the application was stopped or unknown counts neither for nor against it. */
    private static @Nullable Double availability(List<Graph.Series> graph) {
        double up = sum(graph, Metric.HEALTHY) + sum(graph, Metric.DEGRADED);
        double expected = up + sum(graph, Metric.DOWN);
        return expected > 0 ? Double.valueOf(100 * up / expected) : null;
    }

    private static double sum(List<Graph.Series> graph, Metric metric) {
        return statistics(values(graph, metric)).getSum();
    }

    private static DoubleSummaryStatistics statistics(List<@Nullable Double> values) {
        return values.stream()
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
    }

    private static List<@Nullable Double> values(List<Graph.Series> graph, Metric metric) {
        return graph.stream()
                .filter(series -> series.metric().equals(metric.id()))
                .findFirst()
                .map(Graph.Series::values)
                .orElse(List.of());
    }
}
