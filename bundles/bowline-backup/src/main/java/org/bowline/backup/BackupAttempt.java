package org.bowline.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;

/**
 * The progress of one backup on this host.
 *
 * @param id unique, also after a restart
 * @param site false for a host backup
 * @param scheduled false if a user requested the backup
 * @param bytes how much has been written
 * @param totalBytes the estimated size while the backup is being written; empty if it is unknown or has been exceeded
 * @param failure why the backup has failed; otherwise empty
 * @param gaps what is missing or outdated in a backup that has been written
 */
public record BackupAttempt(
        String id,
        boolean site,
        boolean scheduled,
        State state,
        long bytes,
        Optional<Long> totalBytes,
        String failure,
        List<String> gaps) {
    /** The steps of a backup, in their order. */
    public enum State {
        /** Nothing has been written yet. A site backup takes and fetches the snapshots of the volumes. */
        @JsonProperty("preparing")
        PREPARING,
        @JsonProperty("writing")
        WRITING,
        /** A scheduled backup is being read back. */
        @JsonProperty("verifying")
        VERIFYING,
        /** Everything has been written. A scheduled backup has also been verified. */
        @JsonProperty("written")
        WRITTEN,
        @JsonProperty("failed")
        FAILED
    }

    /** @param changed when the backup reached its state */
    Operation toOperation(Instant started, Instant changed) {
        Status status = switch (state) {
            case PREPARING, WRITING, VERIFYING -> Status.IN_PROGRESS;
            case WRITTEN -> Status.COMPLETED;
            case FAILED -> Status.FAILED;
        };
        String percent =
                totalBytes.map(total -> ", about " + 100 * bytes / total + " %").orElse("");
        String step = switch (state) {
            case PREPARING -> "Taking snapshots of the volumes";
            case WRITING -> "Writing the file" + percent;
            case VERIFYING -> "Reading the file back";
            case WRITTEN, FAILED -> "Result";
        };
        return new Operation(
                id,
                "backup",
                "Back up the site",
                status,
                started,
                status.finished() ? Optional.of(changed) : Optional.empty(),
                List.of(new Operation.Step(Optional.empty(), step, status, changed, String.join(" ", gaps))),
                state == State.FAILED ? Optional.of(new Reason(failure, "Check the Backups page.")) : Optional.empty(),
                Optional.empty());
    }
}
