package org.bowline.base.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class TarHeaderTest {
    @Test
    void writesTheExactUstarLayout() {
        String header = text(TarHeader.of("repository/a.jar", 1234));

        assertThat(header)
                .hasSize(512)
                .isEqualTo("repository/a.jar"
                        + "\0".repeat(84)
                        + "0000644\0"
                        + "0000000\0"
                        + "0000000\0"
                        + "00000002322\0"
                        + "00000000000\0"
                        + "012341\0 "
                        + "0"
                        + "\0".repeat(100)
                        + "ustar\000"
                        + "00"
                        + "\0".repeat(64)
                        + "0000000\0"
                        + "0000000\0"
                        + "\0".repeat(167));
    }

    @Test
    void splitsALongPathAtTheFirstSlashThatMakesItFit() {
        String path = "home/" + "a".repeat(60) + "/" + "b".repeat(60) + "/" + "c".repeat(39);

        String header = text(TarHeader.of(path, 0));

        assertThat(header).startsWith("b".repeat(60) + "/" + "c".repeat(39) + "0000644");
        assertThat(header.substring(345, 500).replace("\0", "")).isEqualTo("home/" + "a".repeat(60));
    }

    @Test
    void rejectsAPathOrSizeThatDoesNotFit() {
        assertThatThrownBy(() -> TarHeader.of("a/" + "b".repeat(101), 1)).hasMessageContaining("is too long");
        assertThatThrownBy(() -> TarHeader.of("a", 1L << 33)).hasMessageContaining("at most");
    }

    @Test
    void readsBackTheSize() {
        assertThat(new TarHeader(TarHeader.of("a", TarHeader.MAX_USTAR_SIZE)).size())
                .isEqualTo(TarHeader.MAX_USTAR_SIZE);
        assertThat(new TarHeader(new byte[512]).size()).isEqualTo(-1);
    }

    @Test
    void usesGnuBase256ForSizesOf8GibOrMore() {
        byte[] header = Arrays.copyOfRange(TarHeader.ofAnyPath("a", 9L << 30), 1024, 1536);

        assertThat(HexFormat.of().formatHex(header, 124, 136)).isEqualTo("800000000000000240000000");
        assertThat(new TarHeader(header).isValid()).isTrue();
        assertThat(new TarHeader(header).size()).isEqualTo(9L << 30);

        header[128] = 0x7f; // larger than any disk
        assertThat(new TarHeader(header).size()).isEqualTo(-1);
    }

    private static String text(byte[] header) {
        return new String(header, StandardCharsets.US_ASCII);
    }
}
