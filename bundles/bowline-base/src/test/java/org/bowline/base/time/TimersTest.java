package org.bowline.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimersTest {
    private static final Duration DEFAULT = Duration.ofMinutes(1);

    @Test
    void onlyANumericPropertyOverridesATimer() {
        System.setProperty("bowline.timer.short", "3");
        System.setProperty("bowline.timer.empty", "");

        assertThat(Timers.of("short", DEFAULT)).hasSeconds(3);
        assertThat(Timers.of("empty", DEFAULT)).isEqualTo(DEFAULT);
        assertThat(Timers.of("missing", DEFAULT)).isEqualTo(DEFAULT);
    }
}
