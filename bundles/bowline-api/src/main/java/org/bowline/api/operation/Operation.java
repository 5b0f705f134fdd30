package org.bowline.api.operation;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * A long-running action, as seen from this host. Timestamps come from this host's clock, unless another host received
 * the request.
 *
 * @param id the operation id, which remains valid after the operation has finished
 * @param kind {@code link}, {@code update}, {@code cluster}, or a kind defined by a plug-in
 * @param title a human-readable title, such as {@code Link to edge-1}
 * @param status the current status
 * @param since the start time
 * @param ended the end time; empty until the operation has finished
 * @param steps the steps, in order
 * @param reason why the operation is paused, is retrying a step, or has failed; empty if there is no problem
 * @param cancelling a description of what cancelling would do; empty if the operation cannot be cancelled
 */
public record Operation(
        String id,
        String kind,
        String title,
        Status status,
        Instant since,
        Optional<Instant> ended,
        List<Step> steps,
        Optional<Reason> reason,
        Optional<String> cancelling) {
    public Operation {
        steps = List.copyOf(steps);
    }

    /** The status of an operation or a step. */
    public enum Status {
        /** Not started yet, or waiting for an unreachable host. */
        @JsonProperty("pending")
        PENDING,
        /** Running; no user action is needed. */
        @JsonProperty("in-progress")
        IN_PROGRESS,
        /** Waiting for a decision by an operator. */
        @JsonProperty("paused")
        PAUSED,
        /** Finished successfully. */
        @JsonProperty("completed")
        COMPLETED,
        /** Failed without changing anything. */
        @JsonProperty("failed")
        FAILED;

        /** Returns whether this status is final. */
        public boolean finished() {
            return this == COMPLETED || this == FAILED;
        }
    }

    /**
     * One step of an operation, or one host's part in it.
     *
     * @param host the host that performs the step; empty if the step is not specific to one host
     * @param title a description of the step, or the host name
     * @param status the current status
     * @param at when the step reached this status
     * @param message additional human-readable details; may be empty
     */
    public record Step(Optional<HostId> host, String title, Status status, Instant at, String message) {}

    /** Returns whether the operation has completed or failed. */
    public boolean finished() {
        return status.finished();
    }
}
