package org.bowline.base.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvelopeTest {
    @Test
    void theSignedBytesMatchTheDsseSpecification() {
        byte[] signed = Envelope.preAuthenticationEncoding(
                "http://example.com/HelloWorld", "hello world".getBytes(StandardCharsets.UTF_8));

        assertThat(new String(signed, StandardCharsets.UTF_8))
                .isEqualTo("DSSEv1 29 http://example.com/HelloWorld 11 hello world");
    }

    @Test
    void serialisesAnUnsignedEnvelope() {
        byte[] payload = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

        assertThat(new String(new Envelope(payload, List.of()).json(), StandardCharsets.UTF_8))
                .isEqualTo("{\"payloadType\":\"application/vnd.bowline.release.v1+json\","
                        + "\"payload\":\"eyJhIjoxfQ==\",\"signatures\":[]}");
    }

    @Test
    void rejectsInvalidEnvelopes() {
        assertThatThrownBy(() -> parse("{\"payloadType\":\"x\",\"payload\":\"\",\"signatures\":[]}"))
                .hasMessageContaining("payloadType");
        assertThatThrownBy(() -> parse("[]")).isInstanceOf(ReleaseFormatException.class);
        assertThatThrownBy(() -> parse(
                        "{\"payloadType\":\"%s\",\"payload\":\"\",\"signatures\":[{\"keyid\":\"\\u001b\",\"sig\":\"\"}]}"
                                .formatted(Envelope.TYPE)))
                .hasMessageContaining("keyid");
    }

    private static void parse(String json) throws ReleaseFormatException {
        Envelope.parse(json.getBytes(StandardCharsets.UTF_8));
    }
}
