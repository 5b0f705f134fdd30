package org.bowline.volumes;

import static org.bowline.spi.monitoring.AreaSummary.count;
import static org.bowline.spi.monitoring.AreaSummary.names;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SummaryRule;

/** Summarises how well the volumes that are in use are protected, for the site's status. */
final class ProtectionSummary {
    private static final Set<VolumeStatus.State> NOT_IN_USE =
            Set.of(VolumeStatus.State.UNUSED, VolumeStatus.State.REPLACED, VolumeStatus.State.UNRECORDED);

    /** Most important first. A volume that is new, or has no copy by choice, is neither green nor an alarm. */
    private static final List<SummaryRule<VolumeStatus>> RULES = List.of(
            rule(isReported(VolumeStatus.State.UNAVAILABLE), State.DOWN, "unavailable"),
            rule(is(VolumeStatus.State.UNKNOWN), State.UNKNOWN, "unknown"),
            rule(isReported(VolumeStatus.State.UNPROTECTED), State.WARNING, "unprotected"),
            rule(isReported(VolumeStatus.State.DEGRADED), State.WARNING, "degraded"),
            rule(is(VolumeStatus.State.UNAVAILABLE).or(volume -> !isInUse(volume)), State.BUSY, "changing"),
            rule(is(VolumeStatus.State.DEGRADED), State.NONE, "without backup"),
            rule(is(VolumeStatus.State.UNPROTECTED), State.NONE, "not copied"),
            new SummaryRule<>(volume -> !volume.note().isEmpty(), State.OK, "Protected", ProtectionSummary::describe));

    private ProtectionSummary() {}

    private static SummaryRule<VolumeStatus> rule(Predicate<VolumeStatus> applies, State state, String word) {
        return new SummaryRule<>(applies, state, "%d " + word, ProtectionSummary::describe);
    }

    private static Predicate<VolumeStatus> is(VolumeStatus.State state) {
        return volume -> volume.state() == state;
    }

    private static Predicate<VolumeStatus> isReported(VolumeStatus.State state) {
        return is(state).and(volume -> volume.problem().isPresent());
    }

    static boolean isInUse(VolumeStatus volume) {
        return !NOT_IN_USE.contains(volume.state());
    }

    /** Returns the volumes in use, and one other volume of each changing claim that has none so far. */
    private static List<VolumeStatus> select(List<VolumeStatus> volumes, Set<String> changingClaims) {
        List<VolumeStatus> selected = new ArrayList<>(
                volumes.stream().filter(ProtectionSummary::isInUse).toList());
        Set<String> missing = new HashSet<>(changingClaims);
        selected.forEach(volume -> missing.remove(volume.claim()));
        for (VolumeStatus volume : volumes) {
            if (missing.remove(volume.claim())) {
                selected.add(volume);
            }
        }
        return selected;
    }

    /** @param changingClaims the claims that a running operation gives another volume */
    static AreaSummary of(List<VolumeStatus> volumes, Set<String> changingClaims) {
        List<VolumeStatus> inUse = select(volumes, changingClaims);
        if (inUse.isEmpty()) {
            return new AreaSummary(Area.DATA_PROTECTION, State.NONE, "No volumes", "Not in use", "");
        }
        String figure = count(inUse.size(), "volume");
        return SummaryRule.firstMatch(RULES, inUse, Area.DATA_PROTECTION, figure)
                .orElseGet(() -> new AreaSummary(
                        Area.DATA_PROTECTION, State.OK, figure, "Protected", "Other hosts have recent copies"));
    }

    /** The reason comes first, because the Overview shortens a long text. */
    private static String describe(List<VolumeStatus> affected) {
        String note = affected.get(0).note();
        boolean allExplained =
                affected.stream().noneMatch(volume -> volume.note().isEmpty());
        List<String> claims = affected.stream()
                .filter(volume -> !allExplained || volume.note().equals(note))
                .map(VolumeStatus::claim)
                .toList();
        return allExplained ? note + " (" + names(claims) + ")" : names(claims);
    }
}
