package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerKeyParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "edge.crt edge.key",
                "edge-traditional.key edge.crt ca.crt",
                "renewed.crt renewed.crt ca.crt renewed.key",
                "renewed.crt renewed-traditional.key"
            })
    void parsesOpensslOutput(String files) throws Exception {
        String pem = TestPem.of(files.split(" ")).replace("\n", "\r\n");

        assertThat(ServerKeyParser.parse(pem).names()).contains("edge.site.test");
    }

    @ParameterizedTest
    @CsvSource({
        "edge.key, CERTIFICATE_INVALID, no complete BEGIN CERTIFICATE",
        "ca.crt edge.crt edge.key, CERTIFICATE_INVALID, not the issuer",
        "ca.crt ca.key, CERTIFICATE_INVALID, no subject alternative name",
        "client.crt edge.key, CERTIFICATE_INVALID, not valid for a TLS server",
        "edge.crt, CERTIFICATE_KEY_INVALID, found 0",
        "edge.crt edge.key ca.key, CERTIFICATE_KEY_INVALID, found 2",
        "edge.crt ca.key, CERTIFICATE_KEY_INVALID, does not belong",
        "edge.crt renewed.key, CERTIFICATE_KEY_INVALID, does not belong",
        "renewed.crt edge-traditional.key, CERTIFICATE_KEY_INVALID, does not belong",
        "edge.crt encrypted.key, CERTIFICATE_KEY_INVALID, passphrase"
    })
    void reportsTheSpecificProblem(String files, Refusal refusal, String detail) throws Exception {
        String pem = TestPem.of(files.split(" "));

        assertThatThrownBy(() -> ServerKeyParser.parse(pem))
                .hasMessageContaining(detail)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(refusal));
    }

    @Test
    void refusesACertificateWithAMissingLine() throws Exception {
        String pem = TestPem.of("edge.crt", "edge.key").replaceFirst("\n.*\n", "\n");

        assertThatThrownBy(() -> ServerKeyParser.parse(pem)).hasMessage("A certificate is damaged");
    }
}
