package org.bowline.api.peers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockDifferenceTest {
    @ParameterizedTest
    @CsvSource({
        "5, 5 seconds ahead",
        "-60, 1 minute behind",
        "10799, 3 hours ahead",
        "-86400, 1 day behind",
        "630720000, 20 years ahead"
    })
    void formatsTheOffsetInTheLargestFittingUnit(long seconds, String text) {
        assertThat(new ClockDifference(seconds).text()).isEqualTo(text);
    }
}
