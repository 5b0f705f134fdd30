package org.bowline.shell.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressInputTest {
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private long now;

    @Test
    void aTerminalShowsABarThatIsClearedAtTheEnd() throws IOException {
        try (InputStream in = progress(true, 2 << 20)) {
            in.read();
            advance(Duration.ofSeconds(1));
            in.read(new byte[(1 << 20) - 1]);
        }

        assertThat(text())
                .isEqualTo("\r[" + "#".repeat(15) + " ".repeat(15) + "]  50 % of 2.0 MiB, 1.0 MiB/s\u001B[K\r\u001B[K");
    }

    @Test
    void withoutATerminalALineIsPrintedEveryFiveSeconds() throws IOException {
        try (InputStream in = progress(false, 11)) {
            for (int second = 1; second <= 11; second++) {
                advance(Duration.ofSeconds(1));
                in.read();
            }
        }

        assertThat(text()).isEqualTo("""
                        data: 45 % of 11 B, 1 B/s
                        data: 90 % of 11 B, 1 B/s
                        """);
    }

    private InputStream progress(boolean terminal, int size) {
        PrintStream to = new PrintStream(shown, true, StandardCharsets.UTF_8);
        return new ProgressInput(new ByteArrayInputStream(new byte[size]), "data", size, to, terminal, () -> now);
    }

    private void advance(Duration time) {
        now += time.toNanos();
    }

    private String text() {
        return shown.toString(StandardCharsets.UTF_8);
    }
}
