package org.bowline.backup;

import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.BackupPart;

/** What a backup includes. */
public enum BackupScope {
    /** One host and its group's state. */
    HOST,
    /** Also the host's content. */
    CONTENT,
    /** Also the cluster's state and keys, and the volumes. */
    SITE,
    /** Like {@link #SITE}, but an unavailable volume does not fail the backup. */
    AVAILABLE_SITE,
    /** Like {@link #AVAILABLE_SITE}, for a backup that no user has requested. */
    SCHEDULED_SITE,
    /** Like {@link #SITE}, for a backup that follows an incomplete scheduled one. */
    REPEATED_SITE;

    public static BackupScope site(boolean allowIncomplete) {
        return allowIncomplete ? AVAILABLE_SITE : SITE;
    }

    boolean isSite() {
        return this != HOST && this != CONTENT;
    }

    boolean isScheduled() {
        return this == SCHEDULED_SITE || this == REPEATED_SITE;
    }

    /**
     * Returns whether an error only means that a scheduled backup has to wait, which is not a problem until it is
     * overdue. It waits for other operations, and a repetition also for the volumes that the last backup lacks.
     */
    boolean isPostponedBy(IOException cause) {
        if (!(cause instanceof RefusedException refused)) {
            return false;
        }
        return this == REPEATED_SITE
                ? !List.of(BackupReader.INVALID, Backups.NO_KEY).contains(refused.refusal())
                : this == SCHEDULED_SITE && refused.refusal().equals(BackupPart.BUSY);
    }

    boolean allowsGaps() {
        return this == AVAILABLE_SITE || this == SCHEDULED_SITE;
    }

    boolean includes(BackupPart.Kind kind) {
        return kind == BackupPart.Kind.SITE ? isSite() : kind != BackupPart.Kind.CONTENT || this != HOST;
    }
}
