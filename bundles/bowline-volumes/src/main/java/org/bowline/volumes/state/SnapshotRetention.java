package org.bowline.volumes.state;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.volumes.state.Snapshot.Trigger;

/**
 * Decides which snapshots of one claim are kept. The rules apply to each of its volumes, so that a new volume cannot
 * displace the data that it replaced. The volumes share only the claim's last hours and days, so an earlier volume is
 * eventually left with its last snapshot.
 *
 * <p>The rules never compare with the current time, so neither a long outage nor a wrong clock deletes all snapshots.
 *
 * @param snapshots newest first
 */
public record SnapshotRetention(List<Snapshot> snapshots, Copies copies) {
    private static final int KEEP_NEWEST = 4;
    private static final int KEEP_UPGRADES = 10;

    /** Returns the snapshots that are kept even if a disk is full, or their volume has been erased. */
    public Set<Snapshot> essential() {
        Set<Snapshot> kept = new HashSet<>();
        for (List<Snapshot> ofVolume : byVolume()) {
            kept.add(ofVolume.get(0));
            kept.addAll(newest(ofVolume, 1, copies::isAvailable));
            kept.addAll(newest(ofVolume, 1, one -> !copies.of(one).isEmpty())); // its key may return
            kept.addAll(newest(ofVolume, 1, one -> !copies.elsewhere(one).isEmpty()));
            kept.addAll(newest(ofVolume, 1, Snapshot::copied)); // its holder may be unreachable, or checking it again
        }
        kept.addAll(newest(snapshots, KEEP_UPGRADES, one -> one.trigger() == Trigger.BEFORE_UPGRADE));
        kept.addAll(newest(snapshots, snapshots.size(), one -> one.trigger() == Trigger.MANUAL));
        return kept;
    }

    /** Returns all snapshots that are kept. */
    public Set<Snapshot> kept(Policy policy) {
        Set<Snapshot> kept = essential();
        kept.addAll(newest(snapshots, KEEP_NEWEST, one -> true));
        kept.addAll(newest(snapshots, KEEP_NEWEST, SnapshotRetention::isScheduled));
        Periods hours = last(policy.keepHourly(), ChronoUnit.HOURS);
        Periods days = last(policy.keepDaily(), ChronoUnit.DAYS);
        for (List<Snapshot> ofVolume : byVolume()) {
            kept.addAll(newest(ofVolume, KEEP_NEWEST, one -> isScheduled(one) && days.contain(one)));
            kept.addAll(hours.select(ofVolume));
            kept.addAll(days.select(ofVolume));
        }
        return kept;
    }

    private record Periods(ChronoUnit unit, Set<Instant> starts) {
        boolean contain(Snapshot snapshot) {
            return starts.contains(snapshot.time().truncatedTo(unit));
        }

        /** Returns the newest scheduled snapshot of each period, or else its newest one. */
        Collection<Snapshot> select(List<Snapshot> newestFirst) {
            return newestFirst.stream()
                    .filter(this::contain)
                    .collect(Collectors.toMap(
                            one -> one.time().truncatedTo(unit),
                            one -> one,
                            (newer, older) -> isScheduled(older) && !isScheduled(newer) ? older : newer))
                    .values();
        }
    }

    /** Returns the last hours or days in which the claim was in use and had a snapshot. */
    private Periods last(int count, ChronoUnit unit) {
        Set<Instant> starts = snapshots.stream()
                .filter(one -> one.trigger() != Trigger.RELEASED)
                .map(one -> one.time().truncatedTo(unit))
                .distinct()
                .limit(count)
                .collect(Collectors.toSet());
        return new Periods(unit, starts);
    }

    private Collection<List<Snapshot>> byVolume() {
        return snapshots.stream()
                .collect(Collectors.groupingBy(one -> one.source().volume()))
                .values();
    }

    private static boolean isScheduled(Snapshot snapshot) {
        return snapshot.trigger() == Trigger.SCHEDULED;
    }

    private static List<Snapshot> newest(List<Snapshot> newestFirst, int count, Predicate<Snapshot> filter) {
        return newestFirst.stream().filter(filter).limit(count).toList();
    }
}
