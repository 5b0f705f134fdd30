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
 * What a host says of its release in presence, under {@link #KEY}.
 *
 * @param rollout by which it does what it does; empty if it follows what the group wants
 * @param set names what it is to come to
 * @param state {@code DONE} if it has that
 * @param reason why it is not further; empty if nothing is wrong
 * @param product the version of its product
 * @param beyond its features that are not its product's, as far as they fit
 * @param keys the first letters of its publisher keys' ids
 * @param free megabytes free on its disk, see {@link org.bowline.update.release.StagingFolder#freeMegabytes}; null if
 *     it is not known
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

    /** Letters of a key's id that are reported. */
    public static final int KEY_LETTERS = 8;

    private static final int LONGEST_REASON = 240;
    private static final int MOST_KEYS = 8;

    public HostReport {
        Objects.requireNonNull(rollout);
        Objects.requireNonNull(set);
        Objects.requireNonNull(state);
        reason = UntrustedText.wellFormed(reason); // it may have been cut
        // another release may leave these out
        product = Objects.requireNonNullElse(product, "");
        beyond = Map.copyOf(Objects.requireNonNullElse(beyond, Map.of()));
        keys = List.copyOf(Objects.requireNonNullElse(keys, List.of()));
    }

    /** Whether it has the publisher's key of that id. */
    public boolean knows(String key) {
        return keys.contains(key.substring(0, Math.min(KEY_LETTERS, key.length())));
    }

    /** That so many bytes do not fit on its disk; empty if they do, or it did not say. */
    public Optional<String> lacks(long bytes) {
        long needed = (bytes >> 20) + 1;
        return Optional.ofNullable(free)
                .filter(there -> there < Math.min(needed, 1024))
                .map(there -> "It takes %d MB on the disk there, of which %d MB are free".formatted(needed, there));
    }

    /** Whether it is about that attempt of that rollout. */
    public boolean isOf(String id, int number) {
        return rollout.equals(id) && attempt == number;
    }

    /** What that host said; empty if nothing, or as another release says it. */
    public static Optional<HostReport> of(@Nullable PresenceReport said) {
        return Optional.ofNullable(said)
                .flatMap(heard -> heard.text(KEY))
                .flatMap(text -> Json.parse(text, HostReport.class))
                .filter(report -> UntrustedText.isWellFormed(report.toString()));
    }

    /** At most {@link Presence#MAX_VALUE} bytes: what does not fit is left out. */
    byte[] bytes() {
        String cut = reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) : reason;
        List<String> few = keys.stream().limit(MOST_KEYS).toList();
        TreeMap<String, String> fitting = new TreeMap<>(beyond);
        while (true) {
            byte[] bytes = Json.bytes(new HostReport(rollout, attempt, set, state, cut, product, fitting, few, free));
            if (bytes.length <= Presence.MAX_VALUE) {
                return bytes;
            }
            if (!fitting.isEmpty()) {
                fitting.pollLastEntry();
            } else {
                cut = cut.substring(0, cut.length() / 2);
            }
        }
    }
}
