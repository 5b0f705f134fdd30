package org.bowline.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.Actor;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;

/**
 * Identifies the scheduled backups that expire each other. The id is in the group's state, so it survives a takeover. A
 * site restore begins a new series: the restored site may be incomplete or only a rehearsal, and must not delete the
 * backups of the original.
 *
 * @param restore the id of the site restore that began the series; empty for the first series
 */
record BackupSeries(String id, String restore) {
    private static final String KEY = "current";

    /** Returns the current series. Blocks on the group's commit if it has to begin one. */
    static BackupSeries currentOrNew(Group group, SiteRestoreLog restores) throws IOException {
        return currentOrNew(group, restores.latestId().orElse(""));
    }

    /** Begins a series for the given restore, unless it has one. An empty id accepts any series. */
    static BackupSeries currentOrNew(Group group, String restore) throws IOException {
        Slice<BackupSeries> slice = group.slice("site-backup-series", BackupSeries.class);
        Optional<Entry<BackupSeries>> stored = slice.get(KEY);
        if (stored.isPresent()
                && (restore.isEmpty() || restore.equals(stored.get().value().restore()))) {
            return stored.get().value();
        }
        BackupSeries series = new BackupSeries(UUID.randomUUID().toString(), restore);
        Precondition unchanged =
                stored.map(entry -> slice.unchanged(KEY, entry)).orElse(slice.absent(KEY));
        group.commit(new Commit(List.of(slice.put(KEY, series)), List.of(unchanged), Actor.SYSTEM));
        return series;
    }
}
