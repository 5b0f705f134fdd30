package org.bowline.testkit.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Set;
import org.bowline.api.plan.Plan;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataHistoryTest {
    private Instant now = Instant.parse("2026-06-15T12:00:00Z");
    private final DataHistory history = new DataHistory(() -> now, line -> {});

    /** Row N is acknowledged at second N. */
    @BeforeEach
    void writeThreeRows() {
        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(1);
            history.acknowledge(history.nextRow());
        }
    }

    private void confirm(String warning) {
        history.confirm(Plan.titled("Restore").warning(warning).build(), "old");
    }

    private void assertViolation(String message, Long... rows) {
        assertThatThrownBy(() -> history.check(Set.of(rows))).hasMessageContaining(message);
    }

    @Test
    void aPlanExcusesOnlyTheRowsSinceTheTimeThatItNames() {
        confirm("Some changes may be lost");
        assertViolation("from 3 to 3", 1L, 2L);

        confirm("The volume loses the changes since 2026-06-15T12:00:03Z (1 s ago)");
        assertViolation("from 2 to 2", 1L);
        history.check(Set.of(1L, 2L));
        assertThat(history.abandonedVolumes()).containsExactly("old");
    }

    @Test
    void aConfirmationDoesNotExcuseALaterLoss() {
        history.confirmReset("old");
        history.check(Set.of(1L, 2L, 3L));

        assertThat(history.abandonedVolumes()).isEmpty();
        assertViolation("from 1 to 3");
    }

    @Test
    void anUnacknowledgedRowIsRequiredOnceItHasBeenRead() {
        assertViolation("never written", 1L, 2L, 3L, 4L);
        history.nextRow();
        history.check(Set.of(1L, 2L, 3L));
        history.check(Set.of(1L, 2L, 3L, 4L));

        assertViolation("from 4 to 4", 1L, 2L, 3L);
    }
}
