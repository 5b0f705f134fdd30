package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.junit.jupiter.api.Test;

class RepeatFilterTest {
    private long nanos = Long.MAX_VALUE - 5; // the clock overflows during the tests
    private final RepeatFilter filter = new RepeatFilter(() -> nanos);

    private static AuditEvent refused(String actor, String subject) {
        return AuditEvent.refused(new Actor(actor, "rest"), "session.open", subject, "wrong", "No.");
    }

    private void pass(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void successfulActionsAreAlwaysWritten() {
        for (int i = 0; i < 1000; i++) {
            assertThat(filter.admit(TestLog.event("the same"))).isTrue();
        }
        pass(10);

        assertThat(filter.due()).isEmpty();
    }

    @Test
    void theFirstRefusalIsWrittenAndRepeatsAreCounted() {
        assertThat(filter.admit(refused("anna", ""))).isTrue();
        for (int i = 0; i < 41; i++) {
            assertThat(filter.admit(refused("anna", ""))).isFalse();
        }
        pass(9);
        assertThat(filter.due()).isEmpty();

        pass(1);

        assertThat(filter.due())
                .containsExactly(new AuditEvent(
                        new Actor("anna", "rest"),
                        "session.open",
                        "",
                        AuditEvent.Outcome.REFUSED,
                        "wrong",
                        "41 more times within 10 s"));
        assertThat(filter.due()).isEmpty();
        assertThat(filter.admit(refused("anna", ""))).isTrue();
    }

    @Test
    void aSingleRefusalProducesNoSummary() {
        filter.admit(refused("anna", ""));
        pass(10);

        assertThat(filter.due()).isEmpty();
    }

    @Test
    void differentActorsSubjectsAndCausesAreWrittenSeparately() {
        assertThat(filter.admit(refused("anna", "a"))).isTrue();
        assertThat(filter.admit(refused("bert", "a"))).isTrue();
        assertThat(filter.admit(refused("anna", "b"))).isTrue();
        assertThat(filter.admit(AuditEvent.refused(TestLog.ANNA, "session.open", "a", "locked", "No.")))
                .isTrue();
    }

    @Test
    void aFloodOfDifferentSubjectsIsSummarised() {
        long written = IntStream.range(0, 100_000)
                .filter(i -> filter.admit(refused("anna", "user " + i)))
                .count();
        pass(10);
        List<AuditEvent> lines = filter.due();

        assertThat(written).isEqualTo(RepeatFilter.MAX_DISTINCT);
        assertThat(lines).hasSize(1);
        assertThat(lines.get(0).actor()).isEqualTo(Actor.SYSTEM);
        assertThat(lines.get(0).detail()).contains("99968 more times", "various");
        assertThat(filter.admit(refused("anna", "user 1"))).isTrue();
    }

    @Test
    void aDayLongFloodProducesFewLines() {
        long lines = 0;
        for (int second = 0; second < 86_400; second++) {
            for (int i = 0; i < 4; i++) {
                lines += filter.admit(refused("host " + second + " " + i, "address")) ? 1 : 0;
            }
            lines += filter.due().size();
            pass(1);
        }

        assertThat(lines).isBetween((long) RepeatFilter.MAX_PER_DAY, 600L);
        assertThat(filter.admit(TestLog.event("done"))).isTrue();
        pass(600);
        assertThat(filter.admit(refused("anna", "of the next day"))).isTrue();
    }

    @Test
    void pendingCountsAreFlushedOnShutdown() {
        filter.admit(refused("anna", ""));
        filter.admit(refused("anna", ""));

        assertThat(filter.all()).extracting(AuditEvent::detail).containsExactly("1 more time within 10 s");
    }
}
