package org.bowline.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The result of the last scheduled backup. It is in the group's state.
 *
 * @param destination {@code HOST:DIRECTORY}; empty if there is no schedule
 * @param writer the host that had the destination's host name, so that the schedule can follow it
 * @param time when the file's backup began; null before the first one
 * @param failure why the file is incomplete, or why a later attempt has failed; otherwise empty
 */
record LastBackup(
        String destination,
        @Nullable HostId writer,
        @Nullable Instant time,
        String file,
        @Nullable Instant verified,
        String failure) {
    LastBackup by(HostId host) {
        return new LastBackup(destination, host, time, file, verified, failure);
    }

    LastBackup withoutSchedule() {
        return new LastBackup("", null, time, file, verified, "");
    }

    /**
     * Returns the record after a failed attempt. A backup that only meets another operation is not a problem until it
     * is overdue, and a failed repetition must not hide what the last file lacks.
     */
    LastBackup after(BackupScope attempt, IOException cause) {
        boolean busy =
                cause instanceof RefusedException refused && refused.refusal().equals(BackupPart.BUSY);
        if (busy || attempt == BackupScope.REPEATED_SITE) {
            return this;
        }
        String reason = "The site backup to %s failed. %s".formatted(destination, BackupAttempts.describe(cause));
        return new LastBackup(destination, writer, time, file, verified, reason);
    }

    boolean isOlderThan(Duration age) {
        return time == null || Duration.between(time, Instant.now()).abs().compareTo(age) > 0;
    }

    boolean isIncomplete() {
        return BackupDirectory.isIncomplete(file);
    }
}
