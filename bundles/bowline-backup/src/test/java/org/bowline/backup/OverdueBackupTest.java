package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.BackupPart;
import org.junit.jupiter.api.Test;

class OverdueBackupTest {
    private final BackupSchedule daily = new BackupSchedule("edge-1", "/mnt/usb", 24, 7);

    @Test
    void aBackupIsOverdueHalfAnIntervalAfterItWasDue() {
        Optional<Instant> start = Optional.of(Instant.EPOCH);
        Optional<Instant> none = Optional.empty();

        assertThat(daily.isOverdue(none, start, hour(12))).isFalse();
        assertThat(daily.isOverdue(none, start, hour(13))).isTrue();
        assertThat(daily.isOverdue(start, none, hour(36))).isFalse();
        assertThat(daily.isOverdue(start, Optional.of(hour(36)), hour(37))).isTrue();
        assertThat(daily.isOverdue(none, none, hour(0))).isTrue();
    }

    @Test
    void aDiskThatHasReturnedGetsHalfAnIntervalForItsBackup() {
        LastBackup found = LastBackup.none("edge-1:/mnt/usb").withDiskFound(hour(0));

        assertThat(found.isCatchingUp(daily, hour(12))).isTrue();
        assertThat(found.isCatchingUp(daily, hour(13))).isFalse();
    }

    @Test
    void aFailureAfterACompleteBackupStaysUntilABackupIsWritten() {
        LastBackup failed = justWritten("", "The disk is full");

        BackupScope retry = failed.nextScope(Duration.ofDays(7)).orElseThrow();

        assertThat(failed.after(retry, new RefusedException(BackupPart.BUSY, "An upgrade is running")))
                .isEqualTo(failed);
    }

    @Test
    void onlyAnIncompleteBackupIsRepeatedBeforeTheNextOneIsDue() {
        assertThat(justWritten("", "").nextScope(Duration.ofDays(1))).isEmpty();
        assertThat(justWritten("A volume is missing", "").nextScope(Duration.ofDays(1)))
                .contains(BackupScope.REPEATED_SITE);
    }

    private static LastBackup justWritten(String gaps, String failure) {
        Instant now = Instant.now();
        return new LastBackup("edge-1:/mnt/usb", null, now, "site-1", now, gaps, failure, null);
    }

    private static Instant hour(int hours) {
        return Instant.EPOCH.plus(Duration.ofHours(hours));
    }
}
