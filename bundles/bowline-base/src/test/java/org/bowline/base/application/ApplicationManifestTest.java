package org.bowline.base.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.base.application.ApplicationManifest.PackedImage;
import org.bowline.base.release.Envelope;
import org.junit.jupiter.api.Test;

class ApplicationManifestTest {
    private static final Digest DIGEST = new Digest(Digest.PREFIX + "a".repeat(64));
    private static final ApplicationManifest MANIFEST =
            new ApplicationManifest("app", "1.0.0+7", DIGEST, List.of(new PackedImage("example.com/web:1", DIGEST)));

    @Test
    void survivesSerialisationInAnEnvelope() throws IOException {
        assertThat(ApplicationManifest.of(Envelope.parse(MANIFEST.toEnvelope().json())))
                .isEqualTo(MANIFEST);
        assertThat(MANIFEST.tag()).isEqualTo("1.0.0_7");
    }

    @Test
    void neitherTypeOfEnvelopeIsAcceptedAsTheOther() throws IOException {
        Envelope application = MANIFEST.toEnvelope();
        Envelope release = new Envelope(application.payload(), List.of());

        assertThatIOException().isThrownBy(() -> ApplicationManifest.of(release));
        assertThatIOException().isThrownBy(application::manifest).withMessageContaining(ApplicationManifest.TYPE);
        assertThat(application.toSign()).isNotEqualTo(release.toSign());
    }

    @Test
    void refusesInvalidPayloads() throws IOException {
        String valid = new String(MANIFEST.toEnvelope().payload(), UTF_8);

        for (String payload :
                List.of("null", "{}", valid.replace("\"app\"", "\"../app\""), valid.replace("web:1", "web:1@x"))) {
            Envelope envelope = new Envelope(ApplicationManifest.TYPE, payload.getBytes(UTF_8), List.of());
            assertThatIOException().as(payload).isThrownBy(() -> ApplicationManifest.of(envelope));
        }
    }
}
