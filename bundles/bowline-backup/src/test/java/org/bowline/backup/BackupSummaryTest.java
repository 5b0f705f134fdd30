package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.junit.jupiter.api.Test;

class BackupSummaryTest {
    private static final Instant NOW = Instant.parse("2027-01-03T12:00:00Z");
    private static final Optional<Instant> NEVER = Optional.empty();
    private static final BackupSchedule SCHEDULE = new BackupSchedule("a", "/usb", 24, 7);

    private static AreaSummary summary(
            String destination, Optional<Instant> time, String problem, Optional<Instant> manual) {
        return BackupSummary.of(
                new BackupStatus(List.of(), SCHEDULE, destination, time, "", time, problem, false, manual, List.of()),
                NOW);
    }

    private static Optional<Instant> hoursAgo(int hours) {
        return Optional.of(NOW.minus(Duration.ofHours(hours)));
    }

    @Test
    void withoutAScheduleItIsNeverGreen() {
        assertThat(summary("", NEVER, "", NEVER))
                .extracting(AreaSummary::state, AreaSummary::figure)
                .containsExactly(State.NONE, "None");
        assertThat(summary("", NEVER, "", hoursAgo(72)))
                .extracting(AreaSummary::state, AreaSummary::figure)
                .containsExactly(State.NONE, "3 days ago");
    }

    @Test
    void aRecentManualBackupDoesNotHideAFailingSchedule() {
        assertThat(summary("a:/usb", hoursAgo(3), "", hoursAgo(9)))
                .extracting(AreaSummary::state, AreaSummary::figure)
                .containsExactly(State.OK, "3 h ago");
        assertThat(summary("a:/usb", hoursAgo(90), "The disk is full", hoursAgo(0)))
                .extracting(AreaSummary::state, AreaSummary::figure, AreaSummary::detail)
                .containsExactly(State.WARNING, "0 min ago", "The disk is full");
    }

    @Test
    void aDiskThatHasReturnedIsNotGreenUntilItHasABackup() {
        String problem = LastBackup.none("a:/usb").withDiskFound(NOW).problem();
        BackupStatus status = new BackupStatus(
                List.of(), SCHEDULE, "a:/usb", hoursAgo(25), "", NEVER, problem, true, NEVER, List.of());

        assertThat(problem).isNotEmpty();
        assertThat(BackupSummary.of(status, NOW).state()).isEqualTo(State.BUSY);
    }

    @Test
    void aScheduleWithoutItsFirstBackupIsNeitherGreenNorAWarning() {
        assertThat(summary("a:/usb", NEVER, "", NEVER).state()).isEqualTo(State.BUSY);
    }
}
