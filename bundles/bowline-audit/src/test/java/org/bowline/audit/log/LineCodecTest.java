package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.hash.Sha256;
import org.junit.jupiter.api.Test;

class LineCodecTest {
    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private static final String GOLDEN = "{\"number\":7,\"time\":\"2026-01-02T12:00:00.000Z\","
            + "\"host\":\"aaaaaaaaaaaaaaaaaaaaaaaaaa\",\"actor\":\"anna\",\"via\":\"rest\","
            + "\"action\":\"link.join\",\"subject\":\"bbbb\",\"outcome\":\"refused\","
            + "\"cause\":\"token-expired\",\"detail\":\"The token expired.\","
            + "\"prev\":\"0000000000000000000000000000000000000000000000000000000000000000\"}";

    @Test
    void theLineFormatIsStable() throws IOException {
        AuditEvent event = AuditEvent.refused(TestLog.ANNA, "link.join", "bbbb", "token-expired", "The token expired.");

        byte[] line = LineCodec.write(TestLog.HOST, 7, NOON, event, LineCodec.NO_LINE);

        assertThat(new String(line, StandardCharsets.UTF_8)).isEqualTo(GOLDEN);
        assertThat(Sha256.hex(line)).isEqualTo("45804c4af690a70e0fd6d21762c23fcab5557047c4b14f3984b435dd2fc6b5b4");
    }

    @Test
    void decodesAllFields() throws IOException {
        StoredLine line = LineCodec.read(GOLDEN.getBytes(StandardCharsets.UTF_8));

        assertThat(line.prev()).isEqualTo(LineCodec.NO_LINE);
        assertThat(line.parsed().number()).isEqualTo(7);
        assertThat(line.parsed().time()).isEqualTo(NOON);
        assertThat(line.parsed().host()).isEqualTo(TestLog.HOST);
        assertThat(line.parsed().event())
                .isEqualTo(
                        AuditEvent.refused(TestLog.ANNA, "link.join", "bbbb", "token-expired", "The token expired."));
    }

    @Test
    void unknownFieldsAreIgnored() throws IOException {
        String later = GOLDEN.replace("\"prev\"", "\"colour\":\"red\",\"prev\"");

        assertThat(LineCodec.read(later.getBytes(StandardCharsets.UTF_8))
                        .parsed()
                        .number())
                .isEqualTo(7);
    }

    @Test
    void lineFeedsQuotesAndUnpairedSurrogatesCannotBreakALine() throws IOException {
        AuditEvent event = AuditEvent.done(new Actor("a\nb", "rest"), "link.join", "\"}\r\n", "half a letter: \ud83d");

        byte[] line = LineCodec.write(TestLog.HOST, 1, NOON, event, LineCodec.NO_LINE);

        assertThat(new String(line, StandardCharsets.UTF_8))
                .doesNotContain("\n")
                .contains("?");
        assertThat(LineCodec.read(line).parsed().event().subject()).isEqualTo("\"}\r\n");
        assertThat(LineCodec.read(line).parsed().event().actor().name()).isEqualTo("a\nb");
    }

    @Test
    void theLongestLineCanBeRead() throws IOException {
        String hostile = "\u0001".repeat(100_000);
        AuditEvent event =
                AuditEvent.refused(new Actor("\u0001".repeat(128), hostile), "a.b", hostile, hostile, hostile);

        byte[] line = LineCodec.write(TestLog.HOST, Long.MAX_VALUE, NOON, event, LineCodec.NO_LINE);

        assertThat(line.length).isLessThan(LineCodec.MAX_LINE_SIZE);
        assertThat(LineCodec.read(line).parsed().event().detail()).hasSize(AuditEvent.MAX_DETAIL);
        assertThat(ClockJumpIndex.time(line)).hasValue(NOON.toEpochMilli());
    }

    @Test
    void malformedLinesAreRejected() {
        for (String bad : new String[] {
            "",
            "null",
            "{}",
            "[]",
            GOLDEN.substring(0, 100),
            GOLDEN.replace("\"link.join\"", "null"),
            GOLDEN.replace("2026", "noon"),
            GOLDEN.replace("2026", "+10000"),
            GOLDEN.replace("2026", "-0001"),
            GOLDEN.replace("bbbb", "b".repeat(301)),
            GOLDEN.replace("anna", "a".repeat(129)),
            GOLDEN.replace("{", "{" + " ".repeat(LineCodec.MAX_LINE_SIZE)),
            GOLDEN.replace("link.join", "LINK"),
            GOLDEN.replace("\"number\":7", "\"number\":0")
        }) {
            assertThatThrownBy(() -> LineCodec.read(bad.getBytes(StandardCharsets.UTF_8)))
                    .as(bad)
                    .isInstanceOf(IOException.class);
        }
    }
}
