package org.bowline.pairing.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TokenCodecTest {
    /** The encoding of a version 1 token. It must never change, because all releases read it. */
    private static final String GOLDEN = "eyJ2IjoxLCJpcCI6WyIxOTIuMC4yLjEwIiwiMjAwMTpkYjg6OjEiXSwicG9ydCI6eyJ0bH"
            + "MiOjUwODIsInNzaCI6NTAyMn0sImdyb3VwIjoiYWJjZGVmZ2hpamtsbW5vcCIsImlkIjoi"
            + "cXJzdHV2d3giLCJrZXkiOiJhYmNkZWZnaGlqa2xtbm9wcXJzdHV2d3h5eiIsIm90cCI6Ik"
            + "FBRUNBd1FGQmdjSUNRb0xEQTBPRHciLCJsaWZlIjoxMjB9";

    private final TokenCodec codec = new TokenCodec();

    @Test
    void theVersionOneEncodingIsStable() {
        assertThat(codec.write(golden())).isEqualTo(GOLDEN);
    }

    @Test
    void readsWhatItWrites() throws RefusedException {
        PairingToken read = codec.read("  " + GOLDEN + "\n");

        assertThat(read.addresses()).isEqualTo(golden().addresses());
        assertThat(read.ports()).isEqualTo(golden().ports());
        assertThat(read.group()).isEqualTo(golden().group());
        assertThat(read.id()).isEqualTo(golden().id());
        assertThat(read.issuer()).isEqualTo(golden().issuer());
        assertThat(read.otp()).isEqualTo(golden().otp());
        assertThat(read.endpoints())
                .extracting(Object::toString)
                .containsExactly(
                        "tls://192.0.2.10:5082",
                        "ssh://192.0.2.10:5022",
                        "tls://[2001:db8::1]:5082",
                        "ssh://[2001:db8::1]:5022");
    }

    static Stream<String> pasted() {
        String lines = GOLDEN.replaceAll("(.{64})", "$1\n");
        return Stream.of(
                lines,
                lines.replace("\n", "\r\n> "),
                "\"" + GOLDEN + "\"",
                "\u201E" + GOLDEN + "\u201C.",
                "`" + GOLDEN + "`",
                "token:" + GOLDEN,
                "hey Joe, here is the token: " + GOLDEN + " and it works once",
                "$ bin/bowline --base /srv/edge link:join " + GOLDEN + " -y",
                ("bin/bowline link:join " + GOLDEN).replaceAll("(.{23})", "$1\n"),
                "Token, works once, 98 s left, addresses 192.0.2.10:\n\n" + lines + "\n\nOn the other",
                "\uFEFF" + GOLDEN.replaceAll("(.{50})", "$1\u200B"),
                GOLDEN.replaceAll("(.)", "$1\0"),
                GOLDEN + "==",
                GOLDEN.replaceAll("(.{75})", "$1=\n") + "=3D");
    }

    @ParameterizedTest
    @MethodSource("pasted")
    void findsTheTokenInPastedText(String pasted) throws RefusedException {
        assertThat(codec.write(codec.read(pasted))).isEqualTo(GOLDEN);
    }

    @Test
    void anEncodedTokenContainsOnlyLettersDigitsAndPadding() throws RefusedException {
        for (String address : List.of("10.0.0.1", "10.0.0.12", "10.0.0.123")) {
            String text = codec.write(golden().with(List.of(address)));

            assertThat(text).matches("[A-Za-z0-9]+={0,2}");
            assertThat(codec.read(text.replace("=", "")).addresses()).containsExactly(address);
        }
    }

    @Test
    void dropsTrailingAddressesToStayWithinTheMaximumLength() {
        String longest = "2001:db8:1111:2222:3333:4444:5555:6666";
        PairingToken fit = codec.fit(golden().with(Collections.nCopies(4, longest)));

        assertThat(fit.addresses()).hasSizeBetween(1, 3);
        assertThat(codec.write(fit)).hasSizeLessThanOrEqualTo(TokenCodec.MAX_LENGTH);
    }

    @Test
    void fourIpv4AddressesFitInAToken() {
        PairingToken four = golden().with(List.of("192.168.100.101", "10.20.30.40", "10.20.30.41", "10.1.1.1"));

        assertThat(codec.fit(four).addresses()).hasSize(4);
        assertThat(codec.write(four)).hasSizeLessThanOrEqualTo(TokenCodec.MAX_LENGTH);
    }

    @Test
    void toStringDoesNotRevealThePassword() {
        String shown = golden().toString();

        assertThat(shown).doesNotContain("AAECAwQFBgcICQoLDA0ODw");
        assertThat(shown).doesNotContain(Arrays.toString(golden().otp()));
    }

    private static PairingToken golden() {
        byte[] otp = new byte[PairingToken.OTP_LENGTH];
        for (int i = 0; i < otp.length; i++) {
            otp[i] = (byte) i;
        }
        Map<String, Integer> ports = new LinkedHashMap<>();
        ports.put("tls", 5082);
        ports.put("ssh", 5022);
        return new PairingToken(
                List.of("192.0.2.10", "2001:db8::1"),
                ports,
                "abcdefghijklmnop",
                "qrstuvwx",
                new HostId("abcdefghijklmnopqrstuvwxyz"),
                otp);
    }
}
