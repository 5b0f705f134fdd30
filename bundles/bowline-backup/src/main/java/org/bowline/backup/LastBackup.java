package org.bowline.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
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
 * @param diskFound when the disk that a later attempt had missed was back; null once the next attempt has ended
 */
record LastBackup(
        String destination,
        @Nullable HostId writer,
        @Nullable Instant time,
        String file,
        @Nullable Instant verified,
        String gaps,
        String failure,
        @Nullable Instant diskFound) {
    static LastBackup none(String destination) {
        return new LastBackup(destination, null, null, "", null, "", "", null);
    }

    LastBackup by(HostId host) {
        return new LastBackup(destination, host, time, file, verified, gaps, failure, diskFound);
    }

    LastBackup withoutSchedule() {
        return new LastBackup("", null, time, file, verified, "", "", null);
    }

    /** Returns the record while the backup is written to a disk that was missing. It stays a problem until then. */
    LastBackup withDiskFound(Instant now) {
        return new LastBackup(destination, writer, time, file, verified, gaps, "", now);
    }

    /** Returns the record after a failed attempt. */
    LastBackup after(BackupScope attempt, IOException cause) {
        if (attempt == BackupScope.SCHEDULED_SITE && attempt.isPostponedBy(cause)) {
            return this; // an earlier failure stays, because nothing has been written since
        }
        String reason = attempt.isPostponedBy(cause)
                ? ""
                : "The site backup to %s failed. %s".formatted(destination, BackupAttempts.describe(cause));
        return new LastBackup(destination, writer, time, file, verified, gaps, reason, null);
    }

    /** Returns what is wrong, or an empty string. */
    String problem() {
        if (diskFound != null) {
            return "The backup disk has been found, but the site backup has not been written yet";
        }
        return failure.isEmpty() && !gaps.isEmpty() ? "The last site backup is incomplete. " + gaps : failure;
    }

    /** Returns whether the backup to a disk that has returned is still in time. It gets as long as a first backup. */
    boolean isCatchingUp(BackupSchedule schedule, Instant now) {
        return diskFound != null && !schedule.isOverdue(Optional.empty(), Optional.of(diskFound), now);
    }

    /**
     * Returns the kind of backup that is needed now, if any. A longer interval does not delay the retry of a failure.
     * If the last backup has gaps, that retry waits until a complete backup is possible or the interval has ended.
     */
    Optional<BackupScope> nextScope(Duration interval) {
        if (isOlderThan(interval)) {
            return Optional.of(BackupScope.SCHEDULED_SITE);
        }
        if (problem().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(gaps.isEmpty() ? BackupScope.SCHEDULED_SITE : BackupScope.REPEATED_SITE);
    }

    private boolean isOlderThan(Duration age) {
        return time == null || Duration.between(time, Instant.now()).abs().compareTo(age) > 0;
    }
}
