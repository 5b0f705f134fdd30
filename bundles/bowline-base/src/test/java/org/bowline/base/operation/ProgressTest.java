package org.bowline.base.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.Progress.EndedStep;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final List<EndedStep> TEN =
            IntStream.range(0, 10).mapToObj(ProgressTest::step).toList();
    private static final Progress PROGRESS =
            new Progress(new HostId("a".repeat(26)), 10, Instant.EPOCH, 0, 0, "", "", false, TEN);

    private static EndedStep step(int number) {
        return new EndedStep("Step " + number, Instant.EPOCH, false);
    }

    @Test
    void theEleventhStepEvictsTheOldest() {
        assertThat(PROGRESS.endedWith(step(10))).hasSize(10).startsWith(step(1)).endsWith(step(10));
    }

    @Test
    void aRepeatedStepMovesToTheEnd() {
        assertThat(PROGRESS.endedWith(step(3)))
                .containsExactlyInAnyOrderElementsOf(TEN)
                .endsWith(step(3));
    }
}
