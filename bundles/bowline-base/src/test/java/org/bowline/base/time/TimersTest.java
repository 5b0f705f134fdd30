package org.bowline.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimersTest {
    private static final Duration USUAL = Duration.ofMinutes(1);

    @Test
    void onlyAPropertyWithANumberChangesATimer() {
        System.setProperty("bowline.timer.short", "3");
        System.setProperty("bowline.timer.empty", "");

        assertThat(Timers.of("short", USUAL)).hasSeconds(3);
        assertThat(Timers.of("empty", USUAL)).isEqualTo(USUAL);
        assertThat(Timers.of("missing", USUAL)).isEqualTo(USUAL);
    }
}
