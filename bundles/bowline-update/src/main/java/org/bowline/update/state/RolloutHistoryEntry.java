package org.bowline.update.state;

import java.util.List;
import java.util.Locale;
import org.bowline.api.Actor;

/**
 * An entry in the rollout history, stored under {@link #key}.
 *
 * @param signedBy the IDs of the publisher keys that signed the release
 * @param at the time of the request, in milliseconds since the epoch
 * @param outcome the human-readable outcome; empty while the rollout is in progress
 */
public record RolloutHistoryEntry(
        long number, String title, List<String> signedBy, Actor orderedBy, long at, String outcome) {
    public static final String PREFIX = "history/";

    /** The prefix of {@code outcome} for a completed rollout. Do not change it: other agent versions parse it. */
    public static final String DONE = "Done on ";

    public RolloutHistoryEntry {
        signedBy = List.copyOf(signedBy);
    }

    public static String key(long number) {
        return PREFIX + String.format(Locale.ROOT, "%08d", number);
    }

    /** Returns whether the rollout completed and has not been rolled back. */
    public boolean done() {
        return outcome.startsWith(DONE);
    }

    public RolloutHistoryEntry ended(String newOutcome) {
        return new RolloutHistoryEntry(number, title, signedBy, orderedBy, at, newOutcome);
    }
}
