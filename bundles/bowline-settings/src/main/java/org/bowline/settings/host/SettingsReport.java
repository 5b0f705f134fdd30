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
 * What a host says of its settings in presence.
 *
 * @param group whose settings it means
 * @param revision up to which it has applied them
 * @param reach whether settings reach its operating system
 * @param kept PIDs of those that did not for that reason
 * @param pending PIDs of those that are still being applied, with what they wait for
 * @param failed PIDs of those that went wrong, with the reason
 */
public record SettingsReport(
        String group,
        long revision,
        Reach reach,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> kept,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> pending,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> failed) {
    /** The key in presence. */
    static final String KEY = "settings";

    private static final int LONGEST_REASON = 500; // characters

    public SettingsReport {
        Objects.requireNonNull(group, "group"); // other hosts may say anything
        Objects.requireNonNull(reach, "reach");
        kept = new TreeSet<>(Objects.requireNonNullElse(kept, Set.of())); // left out where empty
        pending = new TreeMap<>(Map.copyOf(Objects.requireNonNullElse(pending, Map.of())));
        failed = new TreeMap<>(Map.copyOf(Objects.requireNonNullElse(failed, Map.of())));
    }

    /** What that host said; empty if it said nothing of settings that can be read. */
    public static Optional<SettingsReport> of(PresenceReport said) {
        return said.text(KEY).flatMap(text -> Json.parse(text, SettingsReport.class));
    }

    /**
     * As presence carries it. Reasons are cut until it fits. If even the PIDs are too long, it has revision 0, so that
     * no setting is shown as applied, and names only the first failure.
     */
    byte[] bytes() {
        for (int length = LONGEST_REASON; length > 0; length /= 2) {
            byte[] bytes = Json.bytes(
                    new SettingsReport(group, revision, reach, kept, cut(pending, length), cut(failed, length)));
            if (bytes.length <= Presence.MAX_VALUE) {
                return bytes;
            }
        }
        Map<String, String> first = new TreeMap<>();
        failed.entrySet().stream().limit(1).forEach(one -> first.put(one.getKey(), one.getValue()));
        return new SettingsReport(group, 0, reach, Set.of(), Map.of(), first).bytes();
    }

    private static Map<String, String> cut(Map<String, String> reasons, int most) {
        Map<String, String> cut = new TreeMap<>();
        reasons.forEach((pid, why) -> cut.put(pid, why.length() > most ? why.substring(0, most) + "…" : why));
        return cut;
    }
}
