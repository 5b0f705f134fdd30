package org.bowline.backup;

import org.bowline.api.identity.BackupPart;

/** What a backup includes. */
public enum BackupScope {
    /** One host and its group's state. */
    HOST,
    /** Also the host's content. */
    CONTENT,
    /** Also the cluster's state and keys, and the volumes. */
    SITE;

    boolean includes(BackupPart.Kind kind) {
        return kind == BackupPart.Kind.SITE ? this == SITE : kind != BackupPart.Kind.CONTENT || this != HOST;
    }
}
