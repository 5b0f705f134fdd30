package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;

class BufferedResponseTest {
    @Test
    void responsesBeyondTheLimitAreRefusedUntilOthersAreRead() throws Exception {
        byte[] larger = new byte[BufferedResponse.MAX_TOTAL + 1];
        try (BufferedResponse held = BufferedResponse.of(larger)) {
            assertThat(held.available()).isEqualTo(larger.length);
            assertThatThrownBy(() -> BufferedResponse.of(new byte[1]))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("slow clients");
        }

        BufferedResponse.of(larger).close();
    }
}
