package org.bowline.volumes.state;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.volumes.state.Snapshot.Trigger;

/**
 * Decides which snapshots of one claim are kept. The rules count snapshots and never compare with the current time, so
 * neither a long outage nor a wrong clock deletes them all.
 *
 * @param snapshots newest first
 * @param volumes the names of the volumes that still exist
 */
public record SnapshotRetention(List<Snapshot> snapshots, Set<String> volumes, Copies copies) {
    private static final int KEEP_NEWEST = 4;
    private static final int KEEP_UPGRADES = 10;

    /** Returns the snapshots that are kept even if a disk is full. */
    public Set<Snapshot> essential() {
        Set<Snapshot> kept = new HashSet<>();
        Predicate<Snapshot> inUse = one -> one.trigger() != Trigger.RELEASED;
        keep(kept, 1, one -> true);
        keep(kept, 1, inUse);
        keep(kept, 1, inUse.and(one -> !copies.of(one).isEmpty()));
        keep(kept, 1, inUse.and(one -> !copies.elsewhere(one).isEmpty()));
        keep(kept, 1, inUse.and(Snapshot::copied)); // its holder may be unreachable, or checking it again
        keep(kept, KEEP_UPGRADES, one -> one.trigger() == Trigger.BEFORE_UPGRADE);
        keep(kept, snapshots.size(), one -> one.trigger() == Trigger.MANUAL);
        keep(
                kept,
                snapshots.size(),
                inUse.negate().and(one -> volumes.contains(one.source().volume())));
        return kept;
    }

    /** Returns all snapshots that are kept. */
    public Set<Snapshot> kept(Policy policy) {
        Set<Snapshot> kept = essential();
        keep(kept, KEEP_NEWEST, one -> true);
        kept.addAll(newestPer(ChronoUnit.HOURS, policy.keepHourly()));
        kept.addAll(newestPer(ChronoUnit.DAYS, policy.keepDaily()));
        return kept;
    }

    /** Returns the newest snapshot of each of the last hours or days that have one. */
    private Collection<Snapshot> newestPer(ChronoUnit unit, int periods) {
        Map<Instant, Snapshot> newest = new HashMap<>();
        for (Snapshot snapshot : snapshots) {
            if (snapshot.trigger() != Trigger.RELEASED && newest.size() < periods) {
                newest.putIfAbsent(snapshot.time().truncatedTo(unit), snapshot);
            }
        }
        return newest.values();
    }

    /** Adds up to the given number of the newest matching snapshots. */
    private void keep(Set<Snapshot> kept, int count, Predicate<Snapshot> filter) {
        snapshots.stream().filter(filter).limit(count).forEach(kept::add);
    }
}
