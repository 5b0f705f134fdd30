package org.bowline.graphs.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.graphs.store.Metric;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;

/**
 * An installed application, as the applications module reports it in its metrics. Reading those instead of importing an
 * API lets either module run, and be updated, without the other.
 *
 * @param id {@code NAME@NAMESPACE}
 * @param state empty if it is unknown
 */
public record ObservedApplication(String id, Optional<Metric> state, List<PodName> pods) {
    public ObservedApplication {
        pods = List.copyOf(pods);
    }

    /** Returns the applications, sorted by id. Does not block. */
    public static List<ObservedApplication> read(List<MetricSource> sources) throws IOException {
        Collector collector = new Collector();
        for (MetricSource source : sources) {
            source.collect(collector);
        }
        return collector.health.entrySet().stream()
                .map(entry -> new ObservedApplication(
                        entry.getKey(),
                        entry.getValue().equals("pending")
                                ? Optional.of(collector.whileChanging(entry.getKey()))
                                : state(entry.getValue()),
                        collector.pods.getOrDefault(entry.getKey(), List.of())))
                .toList();
    }

    private static Optional<Metric> state(String health) {
        return switch (health) {
            case "healthy" -> Optional.of(Metric.HEALTHY);
            case "degraded" -> Optional.of(Metric.DEGRADED);
            case "down" -> Optional.of(Metric.DOWN);
            case "stopped" -> Optional.of(Metric.STOPPED);
            default -> Optional.empty();
        };
    }

    private static final class Collector implements Metrics {
        final Map<String, String> health = new TreeMap<>();
        final Map<String, List<PodName>> pods = new HashMap<>();
        final Map<String, Integer> up = new HashMap<>();
        final Map<String, Integer> ready = new HashMap<>();
        final Map<String, Integer> desired = new HashMap<>();

        /** An operation raises no alarm, but its downtime still counts. An installation or a stop needs no pods yet. */
        Metric whileChanging(String id) {
            if (up.getOrDefault(id, 0) > 0) {
                return Metric.DEGRADED;
            }
            return desired.getOrDefault(id, 0) > ready.getOrDefault(id, 0) ? Metric.DOWN : Metric.STOPPED;
        }

        @Override
        public void gauge(String name, String help, Number value, String... labels) {
            if (name.equals("bowline_application_health")) {
                health.put(id(labels), label(labels, "health"));
            } else if (name.equals("bowline_application_up")) {
                up.put(id(labels), value.intValue());
            } else if (name.equals("bowline_application_ready_pods")) {
                ready.put(id(labels), value.intValue());
            } else if (name.equals("bowline_application_desired_pods")) {
                desired.put(id(labels), value.intValue());
            } else if (name.equals("bowline_application_pod")) {
                PodName pod = new PodName(label(labels, "pod_namespace"), label(labels, "pod"));
                pods.computeIfAbsent(id(labels), id -> new ArrayList<>()).add(pod);
            }
        }

        @Override
        public void counter(String name, String help, Number value, String... labels) {
            // No counter describes an application's state.
        }

        private static String id(String[] labels) {
            return label(labels, "application") + "@" + label(labels, "namespace");
        }

        private static String label(String[] labels, String name) {
            for (int index = 0; index + 1 < labels.length; index += 2) {
                if (labels[index].equals(name)) {
                    return labels[index + 1];
                }
            }
            throw new IllegalArgumentException("an application's metric lacks the label " + name);
        }
    }
}
