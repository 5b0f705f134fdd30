package org.bowline.rest;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One scrape in Prometheus' text format 0.0.4. For one thread. */
final class MetricsText {
    static final String MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder();

    /** Begins a metric; its samples follow. */
    MetricsText metric(String name, String type, String help) {
        text.append("# HELP %s %s\n# TYPE %s %s\n".formatted(name, help, name, type));
        return this;
    }

    /** @param labels name and value in turn */
    void sample(String name, Number value, String... labels) {
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < labels.length; i += 2) {
            String escaped =
                    labels[i + 1].replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            all.add(labels[i] + "=\"" + escaped + "\"");
        }
        text.append(name).append(all).append(' ').append(value).append('\n');
    }

    void gauge(String name, String help, Number value, String... labels) {
        metric(name, "gauge", help).sample(name, value, labels);
    }

    void flag(String name, String help, boolean value) {
        gauge(name, help, value ? 1 : 0);
    }

    void counter(String name, String help, Number value) {
        metric(name, "counter", help).sample(name, value);
    }

    /** One sample for each value of one label. */
    void gauges(String name, String help, String label, Map<String, ? extends Number> values) {
        metric(name, "gauge", help);
        new TreeMap<>(values).forEach((key, value) -> sample(name, value, label, key));
    }

    /** Counts things by their state. A state that nothing has is there with 0, so that no series comes and goes. */
    void states(String name, String help, List<String> possible, Stream<String> found) {
        Map<String, Integer> counts = new HashMap<>();
        possible.forEach(state -> counts.put(state, 0));
        found.forEach(state -> counts.merge(state, 1, Integer::sum));
        gauges(name, help, "state", counts);
    }

    /** The same for an enum, whose constants are written as in REST. */
    <E extends Enum<E>> void states(String name, String help, E[] possible, Stream<E> found) {
        states(name, help, Stream.of(possible).map(MetricsText::word).toList(), found.map(MetricsText::word));
    }

    private static String word(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    void add(MetricsText part) {
        text.append(part.text);
    }

    byte[] bytes() {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
