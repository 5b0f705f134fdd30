package org.bowline.graphs.source;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a kubelet reports about one pod.
 *
 * @param time when the CPU was measured, by the node's clock
 * @param cpuNanos the CPU time since the pod started
 * @param recentCores the usage in the last few seconds; NaN until the kubelet has measured twice
 */
record PodStats(Instant time, long cpuNanos, double recentCores, long memoryBytes) {
    /** The node's clock was probably stepped if two measurements are further apart. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(150);

    /** Two measurements that are closer give no meaningful average. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    /**
     * Parses a kubelet's untrusted {@code /stats/summary}, and returns the pods that have been measured, by their UID.
     *
     * @throws IOException if the summary is malformed, or too complex
     */
    static Map<String, PodStats> parse(byte[] summary) throws IOException {
        Map<String, PodStats> pods = new HashMap<>();
        try (MemoryBudget budget = MemoryBudget.open("A kubelet's statistics")) {
            for (JsonNode pod : Json.tree(summary, budget).path("pods")) {
                JsonNode cpu = pod.path("cpu");
                long cpuNanos = cpu.path("usageCoreNanoSeconds").asLong(-1);
                long nanoCores = cpu.path("usageNanoCores").asLong(-1);
                long memory = pod.path("memory").path("workingSetBytes").asLong(-1);
                if (cpuNanos >= 0 && memory >= 0) {
                    Instant time = Instant.parse(cpu.path("time").asString(""));
                    double cores = nanoCores < 0 ? Double.NaN : nanoCores / 1e9;
                    pods.put(pod.path("podRef").path("uid").asString(""), new PodStats(time, cpuNanos, cores, memory));
                }
            }
        } catch (DateTimeParseException e) {
            throw new IOException("the kubelet's statistics contain an invalid time", e);
        }
        return pods;
    }

    /** Returns the average usage since an earlier measurement, or else the recent usage. */
    double coresSince(@Nullable PodStats earlier) {
        if (earlier == null || cpuNanos < earlier.cpuNanos) {
            return recentCores;
        }
        Duration interval = Duration.between(earlier.time, time);
        boolean plausible = interval.compareTo(MIN_INTERVAL) >= 0 && interval.compareTo(MAX_INTERVAL) <= 0;
        return plausible ? (double) (cpuNanos - earlier.cpuNanos) / interval.toNanos() : recentCores;
    }
}
