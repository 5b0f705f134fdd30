package org.bowline.graphs.source;

import java.util.Map;
import org.bowline.api.peers.HostResources;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.bowline.graphs.store.Metric;

/**
 * Takes a sample of another host from its presence, which costs no traffic. The figures change only in noticeable
 * steps, and omit the network. All methods are pure functions.
 */
public final class ReportedUsage {
    private ReportedUsage() {}

    /**
     * Returns no values if the host is unreachable, because its last report is no measurement, or if they are invalid.
     */
    public static Map<Metric, Double> of(PresenceReport report) {
        return report.text(HostResources.KEY)
                .filter(json -> report.reachable())
                .flatMap(json -> Json.parse(json, HostResources.class))
                .filter(ReportedUsage::isPossible)
                .map(ReportedUsage::values)
                .orElse(Map.of());
    }

    private static boolean isPossible(HostResources usage) {
        return isWithin(usage.cpuPercent(), 100)
                && isWithin(usage.memoryAvailableBytes(), usage.memoryBytes())
                && isWithin(usage.diskFreeBytes(), usage.diskBytes());
    }

    private static boolean isWithin(long part, long total) {
        return part >= 0 && part <= total;
    }

    private static Map<Metric, Double> values(HostResources usage) {
        return Map.of(
                Metric.CPU_PERCENT, (double) usage.cpuPercent(),
                Metric.MEMORY, (double) (usage.memoryBytes() - usage.memoryAvailableBytes()),
                Metric.MEMORY_TOTAL, (double) usage.memoryBytes(),
                Metric.DISK, (double) (usage.diskBytes() - usage.diskFreeBytes()),
                Metric.DISK_TOTAL, (double) usage.diskBytes());
    }
}
