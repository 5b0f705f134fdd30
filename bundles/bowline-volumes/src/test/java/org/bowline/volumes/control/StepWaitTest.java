package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepWaitTest {
    private final Iterator<List<String>> reasons =
            List.of(List.of("a pod is pending"), List.<String>of()).iterator();

    @Test
    void aLongWaitBecomesTheOperationsLastError() {
        assertThatIOException()
                .isThrownBy(() -> StepWait.untilNone("", Duration.ZERO, () -> {}, reasons::next))
                .withMessage("a pod is pending");
    }

    @Test
    void aReasonThatIsAlreadyShownCostsNoFurtherAttempt() throws IOException {
        StepWait.untilNone("a pod is pending", Duration.ZERO, () -> {}, reasons::next);

        assertThat(reasons).isExhausted();
    }
}
