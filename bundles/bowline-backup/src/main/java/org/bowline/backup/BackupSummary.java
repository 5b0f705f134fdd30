package org.bowline.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;

/** Summarises the site's backups. Only a working schedule is green, because a manual backup just gets older. */
final class BackupSummary {
    private static final int HOURS_SHOWN = 48;

    private BackupSummary() {}

    static AreaSummary of(BackupStatus schedule, Instant now) {
        Optional<Instant> newest = Stream.concat(schedule.time().stream(), schedule.manual().stream())
                .max(Comparator.naturalOrder());
        String figure =
                newest.map(time -> age(Duration.between(time, now).abs())).orElse("None");
        if (schedule.destination().isEmpty()) {
            String origin = newest.equals(schedule.manual())
                    ? "The last backup was made by hand"
                    : "The schedule is turned off";
            String detail = newest.isPresent() ? origin : "No backup of the site is recorded";
            return new AreaSummary(Area.BACKUPS, State.NONE, figure, "Not scheduled", detail);
        }
        if (schedule.problem().isEmpty() && schedule.time().isEmpty()) {
            String detail = "Waiting for the first backup to " + schedule.destination();
            return new AreaSummary(Area.BACKUPS, State.BUSY, figure, "Scheduled", detail);
        }
        if (schedule.catchingUp()) {
            return new AreaSummary(Area.BACKUPS, State.BUSY, figure, "Scheduled", schedule.problem());
        }
        if (schedule.problem().isEmpty()) {
            return new AreaSummary(Area.BACKUPS, State.OK, figure, "Scheduled", "To " + schedule.destination());
        }
        return new AreaSummary(Area.BACKUPS, State.WARNING, figure, "Not current", schedule.problem());
    }

    private static String age(Duration age) {
        if (age.toHours() >= HOURS_SHOWN) {
            return age.toDays() + " days ago";
        }
        return age.toHours() > 0 ? age.toHours() + " h ago" : age.toMinutes() + " min ago";
    }
}
