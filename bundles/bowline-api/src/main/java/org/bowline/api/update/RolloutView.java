package org.bowline.api.update;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;

/**
 * The current or most recent rollout.
 *
 * @param id the rollout id
 * @param release the release being rolled out; empty for a rollback or the removal of a plug-in
 * @param title a human-readable title, such as {@code bowline 0.1.1}
 * @param state the current state
 * @param reason why the rollout is blocked or has failed; empty if there is no problem
 * @param orderedBy who started the rollout
 * @param orderedAt the start time, according to the clock of the leader that received the request
 * @param lanes the progress of each member, in rollout order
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

    /** The state of a rollout. */
    public enum State {
        /** Hosts are being updated, wave by wave. */
        @JsonProperty("running")
        RUNNING,
        /** An operator paused the rollout. Updates that are in progress finish, but no new ones start. */
        @JsonProperty("paused")
        PAUSED,
        /** Too many hosts failed. The rollout waits for an operator to resume it or roll it back. */
        @JsonProperty("stopped")
        STOPPED,
        /** All reachable hosts are updated. The others are updated when they are back online. */
        @JsonProperty("done")
        DONE,
        /** The rollout failed on the canary or was rolled back, and all hosts run their previous versions. */
        @JsonProperty("ended")
        ENDED
    }
}
