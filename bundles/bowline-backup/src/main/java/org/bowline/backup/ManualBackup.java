package org.bowline.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;

/** The last complete site backup that was written on request. It is in the group's state. */
record ManualBackup(Instant time) {
    private static final String KEY = "last";

    /** Does not block. */
    static Optional<Instant> lastTime(Group group) {
        return slice(group).get(KEY).map(entry -> entry.value().time());
    }

    /** Blocks on the group's commit. */
    void record(Group group) throws IOException {
        group.commit(Commit.of(Actor.SYSTEM, slice(group).put(KEY, this)));
    }

    private static Slice<ManualBackup> slice(Group group) {
        return group.slice("site-backup-manual", ManualBackup.class);
    }
}
