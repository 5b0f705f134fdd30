package org.bowline.monitoring.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.bowline.spi.metrics.Metrics;

/** Writes samples in the Prometheus text format (0.0.4), grouped by metric as required. Not thread-safe. */
final class MetricsText implements Metrics {
    static final String MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private record Family(String header, StringBuilder samples) {}

    private final Map<String, Family> families = new LinkedHashMap<>();

    @Override
    public void gauge(String name, String help, Number value, String... labels) {
        sample(name, "gauge", help, "", value, labels);
    }

    @Override
    public void counter(String name, String help, Number value, String... labels) {
        sample(name, "counter", help, "", value, labels);
    }

    /** @param suffix appended to the metric name in the sample, such as {@code _sum} for a summary */
    void sample(String name, String type, String help, String suffix, Number value, String... labels) {
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < labels.length; i += 2) {
            all.add(valid(labels[i]) + "=\"" + escape(labels[i + 1]).replace("\"", "\\\"") + "\"");
        }
        String header = "# HELP %s %s\n# TYPE %s %s\n".formatted(valid(name), escape(help), name, type);
        families.computeIfAbsent(name, first -> new Family(header, new StringBuilder()))
                .samples()
                .append(name + suffix + all + " " + value + "\n");
    }

    private static String valid(String name) {
        if (!name.matches("[a-zA-Z_]\\w*")) {
            throw new IllegalArgumentException("invalid metric or label name: " + name);
        }
        return name;
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    void add(MetricsText part) {
        part.families.forEach((name, family) -> families.merge(
                name,
                family,
                (first, second) -> new Family(first.header(), first.samples().append(second.samples()))));
    }

    @Override
    public String toString() {
        return families.values().stream()
                .map(family -> family.header() + family.samples())
                .collect(Collectors.joining());
    }
}
