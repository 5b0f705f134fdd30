package org.bowline.api.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PresenceReportTest {
    private static String read(String text) {
        byte[] value = text.getBytes(StandardCharsets.UTF_8);
        return new PresenceReport("boot", Map.of("key", value), Duration.ZERO, true)
                .text("key")
                .orElseThrow();
    }

    @Test
    void replacesTerminalControlCharacters() {
        assertThat(read("red \u001b[31m \\u001b[31m \u009b31m")).isEqualTo("red ?[31m ?[31m ?31m");
    }

    @Test
    void replacesUnpairedSurrogates() {
        assertThat(read("{\"reason\":\"\\uD800\"}")).isEqualTo("{\"reason\":\"?\"}");
    }

    @Test
    void leavesOrdinaryTextUnchanged() {
        String text = "{\"reason\":\"C:\\\\u0041, \\\"größer\\\" \uD83D\uDE80\\n\"}";

        assertThat(read(text)).isEqualTo(text);
    }
}
