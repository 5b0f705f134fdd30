package org.bowline.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The result of the last scheduled backup. It is in the group's state.
 *
 * @param destination {@code HOST:DIRECTORY}; empty if there is no schedule
 * @param writer the host that had the destination's host name, so that the schedule can follow it
 * @param time when the file's backup began; null before the first one
 * @param gaps what is missing or outdated in the file; empty if it is complete
 * @param failure why a later attempt has failed; otherwise empty
 */
record LastBackup(
        String destination,
        @Nullable HostId writer,
        @Nullable Instant time,
        String file,
        @Nullable Instant verified,
        String gaps,
        String failure) {
    static final String DISK_FOUND = "The backup disk has been found, but the site backup has not been written yet";

    LastBackup by(HostId host) {
        return new LastBackup(destination, host, time, file, verified, gaps, failure);
    }

    LastBackup withoutSchedule() {
        return new LastBackup("", null, time, file, verified, "", "");
    }

    /** Returns the record while the backup is written to a disk that was missing. It stays a problem until then. */
    LastBackup withDiskFound() {
        return new LastBackup(destination, writer, time, file, verified, gaps, DISK_FOUND);
    }

    /** Returns the record after a failed attempt. */
    LastBackup after(BackupScope attempt, IOException cause) {
        if (attempt == BackupScope.SCHEDULED_SITE && attempt.isPostponedBy(cause)) {
            return this; // an earlier failure stays, because nothing has been written since
        }
        String reason = attempt.isPostponedBy(cause)
                ? ""
                : "The site backup to %s failed. %s".formatted(destination, BackupAttempts.describe(cause));
        return new LastBackup(destination, writer, time, file, verified, gaps, reason);
    }

    /** Returns what is wrong, or an empty string. */
    String problem() {
        return failure.isEmpty() && !gaps.isEmpty() ? "The last site backup is incomplete. " + gaps : failure;
    }

    boolean isOlderThan(Duration age) {
        return time == null || Duration.between(time, Instant.now()).abs().compareTo(age) > 0;
    }
}
