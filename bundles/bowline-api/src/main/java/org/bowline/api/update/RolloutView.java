package org.bowline.api.update;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;

/**
 * The rollout under way, or the last one.
 *
 * @param id names it
 * @param release what is rolled out; empty if it leads back to the set before, or removes a plug-in
 * @param title for people, such as {@code bowline 0.1.1}
 * @param state how far it is
 * @param reason why it does not go on, or failed; empty if nothing is wrong
 * @param orderedBy who ordered it
 * @param orderedAt when, by the clock of the leader that took the order
 * @param lanes one for each member, in the order in which they go
 */
public record RolloutView(
        String id,
        Optional<Digest> release,
        String title,
        State state,
        Optional<String> reason,
        Actor orderedBy,
        Instant orderedAt,
        List<HostRollout> lanes) {
    public RolloutView {
        lanes = List.copyOf(lanes);
    }

    /** How far a rollout is. */
    public enum State {
        /** Hosts go, wave by wave. */
        @JsonProperty("running")
        RUNNING,
        /** Somebody paused it: hosts that have begun end what they do, no other begins. */
        @JsonProperty("paused")
        PAUSED,
        /** More hosts went back than may: it waits for resume or roll back. */
        @JsonProperty("stopped")
        STOPPED,
        /** Every host that could be reached has it; the others get it when they return. */
        @JsonProperty("done")
        DONE,
        /** All hosts have what they had before: it failed on the canary, or was rolled back. */
        @JsonProperty("ended")
        ENDED
    }
}
