package org.bowline.update.host;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.UntrustedText;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.update.HostRollout;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The update status that a host publishes to the presence service under {@link #KEY}.
 *
 * @param rollout the ID of the rollout that the host is executing; empty if it follows the group's desired state
 * @param set the identifier of the host's target set of releases
 * @param state {@code DONE} if the target is installed
 * @param reason why the host is not making progress; empty if there is no problem
 * @param product the agent version
 * @param beyond the installed features that are not part of the agent; truncated to fit
 * @param keys the prefixes of the host's publisher key IDs
 * @param free the free disk space in megabytes (see {@link org.bowline.update.release.StagingFolder#freeMegabytes});
 *     null if unknown
 */
public record HostReport(
        String rollout,
        int attempt,
        String set,
        HostRollout.State state,
        String reason,
        String product,
        Map<String, String> beyond,
        List<String> keys,
        @Nullable Integer free) {
    public static final String KEY = "update";

    /** The length of the key ID prefix that is included in a report. */
    public static final int KEY_PREFIX_LENGTH = 8;

    private static final int MAX_REASON_LENGTH = 240;
    private static final int MAX_KEYS = 8;

    public HostReport {
        Objects.requireNonNull(rollout);
        Objects.requireNonNull(set);
        Objects.requireNonNull(state);
        reason = UntrustedText.wellFormed(reason); // truncation may have split a surrogate pair
        // other agent versions may omit these fields
        product = Objects.requireNonNullElse(product, "");
        beyond = Map.copyOf(Objects.requireNonNullElse(beyond, Map.of()));
        keys = List.copyOf(Objects.requireNonNullElse(keys, List.of()));
    }

    /** Returns whether the host has the publisher key with the given ID. */
    public boolean knows(String key) {
        return keys.contains(key.substring(0, Math.min(KEY_PREFIX_LENGTH, key.length())));
    }

    /**
     * Returns an error message if the host does not have enough disk space for the given number of bytes. Returns empty
     * if there is enough space or the free space is unknown.
     */
    public Optional<String> lacks(long bytes) {
        long needed = (bytes >> 20) + 1;
        return Optional.ofNullable(free)
                .filter(available -> available < Math.min(needed, 1024))
                .map(available ->
                        "The release needs %d MB of disk space, but only %d MB are free".formatted(needed, available));
    }

    /** Returns whether this report refers to the given rollout and attempt. */
    public boolean isOf(String id, int number) {
        return rollout.equals(id) && attempt == number;
    }

    /** Parses a host's report. Returns empty if there is none or its format is not understood. */
    public static Optional<HostReport> of(@Nullable PresenceReport presence) {
        return Optional.ofNullable(presence)
                .flatMap(values -> values.text(KEY))
                .flatMap(text -> Json.parse(text, HostReport.class))
                .filter(report -> UntrustedText.isWellFormed(report.toString()));
    }

    /** Serialises this report, truncating it to at most {@link Presence#MAX_VALUE} bytes. */
    byte[] bytes() {
        String shortReason = reason.length() > MAX_REASON_LENGTH ? reason.substring(0, MAX_REASON_LENGTH) : reason;
        List<String> firstKeys = keys.stream().limit(MAX_KEYS).toList();
        TreeMap<String, String> fitting = new TreeMap<>(beyond);
        while (true) {
            byte[] bytes = Json.bytes(
                    new HostReport(rollout, attempt, set, state, shortReason, product, fitting, firstKeys, free));
            if (bytes.length <= Presence.MAX_VALUE) {
                return bytes;
            }
            if (!fitting.isEmpty()) {
                fitting.pollLastEntry();
            } else {
                shortReason = shortReason.substring(0, shortReason.length() / 2);
            }
        }
    }
}
