package org.bowline.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UntrustedTextTest {
    @Test
    void replacesUnpairedSurrogatesAndKeepsPairs() {
        String bow = "\ud83c\udf80";

        assertThat(UntrustedText.wellFormed("tie " + bow)).isEqualTo("tie " + bow);
        assertThat(UntrustedText.wellFormed("tie " + bow.substring(0, 1))).isEqualTo("tie ?");
        assertThat(UntrustedText.wellFormed(null)).isEmpty();
    }
}
