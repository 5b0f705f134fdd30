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
 * @param diskFound whether the disk that a later attempt has missed is back, and the backup has not been written yet
 */
record LastBackup(
        String destination,
        @Nullable HostId writer,
        @Nullable Instant time,
        String file,
        @Nullable Instant verified,
        String gaps,
        String failure,
        boolean diskFound) {
    static LastBackup none(String destination) {
        return new LastBackup(destination, null, null, "", null, "", "", false);
    }

    LastBackup by(HostId host) {
        return new LastBackup(destination, host, time, file, verified, gaps, failure, diskFound);
    }

    LastBackup withoutSchedule() {
        return new LastBackup("", null, time, file, verified, "", "", false);
    }

    /** Returns the record while the backup is written to a disk that was missing. It stays a problem until then. */
    LastBackup withDiskFound() {
        return new LastBackup(destination, writer, time, file, verified, gaps, "", true);
    }

    /** Returns the record after a failed attempt. */
    LastBackup after(BackupScope attempt, IOException cause) {
        if (attempt == BackupScope.SCHEDULED_SITE && attempt.isPostponedBy(cause)) {
            return this; // an earlier failure stays, because nothing has been written since
        }
        String reason = attempt.isPostponedBy(cause)
                ? ""
                : "The site backup to %s failed. %s".formatted(destination, BackupAttempts.describe(cause));
        return new LastBackup(destination, writer, time, file, verified, gaps, reason, false);
    }

    /** Returns what is wrong, or an empty string. */
    String problem() {
        if (diskFound) {
            return "The backup disk has been found, but the site backup has not been written yet";
        }
        return failure.isEmpty() && !gaps.isEmpty() ? "The last site backup is incomplete. " + gaps : failure;
    }

    boolean isOlderThan(Duration age) {
        return time == null || Duration.between(time, Instant.now()).abs().compareTo(age) > 0;
    }
}
