package org.bowline.settings.host;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.bowline.settings.system.SystemDrivers.Reach;

/**
 * The settings status that a host publishes through presence.
 *
 * @param group the id of the group that the report refers to
 * @param revision the latest revision that the host has processed
 * @param reach whether the host can apply settings to its operating system
 * @param kept the PIDs of settings that are stored but not applied, because of {@code reach}
 * @param pending the reason for each setting that is still being applied, by PID
 * @param failed the error for each setting that failed, by PID
 */
public record SettingsReport(
        String group,
        long revision,
        Reach reach,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> kept,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> pending,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> failed) {
    /** The presence key of the report. */
    static final String KEY = "settings";

    private static final int MAX_REASON_LENGTH = 500; // characters

    public SettingsReport {
        Objects.requireNonNull(group, "group"); // reports from other hosts may be malformed
        Objects.requireNonNull(reach, "reach");
        kept = new TreeSet<>(Objects.requireNonNullElse(kept, Set.of())); // omitted from the JSON if empty
        pending = new TreeMap<>(Map.copyOf(Objects.requireNonNullElse(pending, Map.of())));
        failed = new TreeMap<>(Map.copyOf(Objects.requireNonNullElse(failed, Map.of())));
    }

    /** Extracts the settings report from a host's status. Returns empty if it is missing or malformed. */
    public static Optional<SettingsReport> of(PresenceReport status) {
        return status.text(KEY).flatMap(text -> Json.parse(text, SettingsReport.class));
    }

    /**
     * Serialises the report, truncating the reasons until it fits in a presence value. If even the PIDs do not fit,
     * only the first failure is included. The revision is then set to 0, so that no setting is shown as applied.
     */
    byte[] bytes() {
        for (int length = MAX_REASON_LENGTH; length > 0; length /= 2) {
            byte[] bytes = Json.bytes(new SettingsReport(
                    group, revision, reach, kept, truncated(pending, length), truncated(failed, length)));
            if (bytes.length <= Presence.MAX_VALUE) {
                return bytes;
            }
        }
        Map<String, String> first = new TreeMap<>();
        failed.entrySet().stream().limit(1).forEach(entry -> first.put(entry.getKey(), entry.getValue()));
        return new SettingsReport(group, 0, reach, Set.of(), Map.of(), first).bytes();
    }

    private static Map<String, String> truncated(Map<String, String> reasons, int maxLength) {
        Map<String, String> truncated = new TreeMap<>();
        reasons.forEach((pid, reason) ->
                truncated.put(pid, reason.length() > maxLength ? reason.substring(0, maxLength) + "…" : reason));
        return truncated;
    }
}
