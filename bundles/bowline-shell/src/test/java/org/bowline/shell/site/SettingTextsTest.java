package org.bowline.shell.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SettingTextsTest {
    @Test
    void keysAndCertificatesAreAbbreviatedToTheirLastCharacters() {
        String pem = """
                -----BEGIN CERTIFICATE-----
                MIIBaaaaaaaaaaaaaaaa
                bbbbbb0123456789
                -----END CERTIFICATE-----
                """;

        assertThat(SettingTexts.joined(List.of(
                        "ssh-ed25519 AAAAC3Nza9876543210 anna@site one",
                        "ecdsa-sha2-nistp256 AAAAE2Vj0000000001",
                        pem + pem)))
                .isEqualTo("ssh-ed25519 …9876543210 anna@site one,"
                        + "ecdsa-sha2-nistp256 …0000000001,"
                        + "certificate …0123456789 and certificate …0123456789");
        assertThat(SettingTexts.joined(List.of("192.0.2.1", "first\nsecond"))).isEqualTo("192.0.2.1,first");
    }
}
