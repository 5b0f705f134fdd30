package org.bowline.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemoryBudgetTest {
    private static final int MIB = 1 << 20;
    private static final int ALL = MIB + MemoryBudget.ALWAYS_GRANTED;

    private final MemoryPool pool = new MemoryPool(MIB, Duration.ZERO);
    private final MemoryBudget first = MemoryBudget.open("The first input", pool);
    private final MemoryBudget second = MemoryBudget.open("The second input", pool);

    @Test
    void aFullPoolAdmitsOnlySmallTasksUntilMemoryIsReleased() throws IOException {
        first.charge(ALL);

        second.charge(MemoryBudget.ALWAYS_GRANTED);
        assertRefused(second, 1, MemoryBudget.BUSY);

        first.close();
        second.charge(MIB);
    }

    @Test
    void partsCountTowardsTheLimitOfTheirTask() throws IOException {
        first.part().charge(1);

        assertRefused(first, MemoryBudget.MAX_PER_TASK, MemoryBudget.TOO_LARGE);
        assertRefused(first, Long.MAX_VALUE, MemoryBudget.TOO_LARGE);
    }

    @Test
    void closingABudgetReleasesItsPartsExactlyOnce() throws IOException {
        MemoryBudget part = first.part();
        part.charge(ALL);

        first.close();
        second.charge(ALL);
        part.close();
        first.close();

        assertRefused(second, 1, MemoryBudget.BUSY);
        assertThatThrownBy(() -> part.charge(1)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void readingKeepsOnlyTheResultCharged() throws IOException {
        byte[] data = "0123456789".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        InputStream in = new ByteArrayInputStream(data);

        assertThat(first.read(in, 7)).isEqualTo(Arrays.copyOf(data, 7));
        assertThat(first.read(in, Integer.MAX_VALUE)).isEqualTo(Arrays.copyOfRange(data, 7, data.length));

        first.charge(ALL - data.length);
        assertRefused(first, 1, MemoryBudget.BUSY);
    }

    @Test
    void readingStopsWhenTheBudgetIsExhausted() {
        var in = new ByteArrayInputStream(new byte[4 * MIB]);

        assertThatThrownBy(() -> first.read(in, Integer.MAX_VALUE)).isInstanceOf(RefusedException.class);
        assertThat(in.available()).isEqualTo(4 * MIB - ALL);
    }

    @Test
    @Timeout(60)
    void oneOfTwoTasksThatNeedEachOthersMemorySucceeds() throws Exception {
        MemoryPool patient = new MemoryPool(2, Duration.ofHours(1));
        assertThat(patient.acquire(2)).isTrue(); // one byte for each task
        Callable<Boolean> grow = () -> {
            boolean granted = patient.acquire(1);
            patient.release(granted ? 2 : 1);
            return granted;
        };
        FutureTask<Boolean> other = new FutureTask<>(grow);
        new Thread(other).start();

        assertThat(List.of(grow.call(), other.get())).containsExactlyInAnyOrder(true, false);
    }

    private static void assertRefused(MemoryBudget budget, long bytes, RefusalType type) {
        assertThatThrownBy(() -> budget.charge(bytes))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(type));
    }
}
