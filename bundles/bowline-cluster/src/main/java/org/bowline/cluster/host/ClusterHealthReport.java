package org.bowline.cluster.host;

import java.util.Objects;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;

/**
 * The {@link ClusterHealth} that a node publishes in presence.
 *
 * @param cluster the cluster's id
 */
public record ClusterHealthReport(String cluster, ClusterHealth health) {
    private static final String KEY = "cluster-health";
    private static final int MAX_REASON = 250; // characters; the report must fit in a presence value

    public ClusterHealthReport {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(health, "health");
    }

    /** Publishes the health, or withdraws it if it is empty. */
    static void publish(Presence presence, String cluster, Optional<ClusterHealth> health) {
        presence.publish(KEY, health.map(now -> encode(cluster, now)).orElse(new byte[0]));
    }

    private static byte[] encode(String cluster, ClusterHealth health) {
        String reason = health.reason().isEmpty() ? "" : DisplayName.sanitise(health.reason(), MAX_REASON);
        return Json.bytes(new ClusterHealthReport(cluster, new ClusterHealth(health.state(), reason)));
    }

    /** Returns the health that a host reports for the given cluster. */
    public static Optional<ClusterHealth> read(PresenceReport report, String cluster) {
        return report.text(KEY)
                .flatMap(json -> Json.parse(json, ClusterHealthReport.class))
                .filter(parsed -> parsed.cluster().equals(cluster))
                .map(ClusterHealthReport::health);
    }
}
