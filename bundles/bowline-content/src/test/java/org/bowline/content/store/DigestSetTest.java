package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class DigestSetTest {
    private static final int DIFFERENT = 10_000;

    @Test
    void duplicatesTakeNoExtraMemory() {
        DigestSet marks = new DigestSet();

        for (int revision = 0; revision < 5; revision++) {
            for (long chunk = 0; chunk < DIFFERENT; chunk++) {
                marks.add(mark(chunk));
            }
        }

        for (long chunk = 0; chunk < DIFFERENT; chunk++) {
            assertThat(marks.contains(mark(chunk))).isTrue();
            assertThat(marks.contains(mark(chunk + DIFFERENT))).isFalse();
        }
        assertThat(marks)
                .extracting("marks", InstanceOfAssertFactories.LONG_ARRAY)
                .hasSizeLessThan(2 * DIFFERENT);
    }

    /** Returns a distinct pseudo-random value for each number, like a digest. */
    private static long mark(long number) {
        return number * 0x9e3779b97f4a7c15L;
    }
}
