package org.bowline.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.Pem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningKeyTest {
    private static final byte[] PAYLOAD = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);
    private static final Envelope UNSIGNED = new Envelope(PAYLOAD, List.of());

    @TempDir
    Path folder;

    @Test
    void thePublicKeyMatchesTheRfc8032TestVector() throws Exception {
        SigningKey key = rfc8032();

        String spki = HexFormat.of().formatHex(key.publisher().key().getEncoded());
        assertThat(spki)
                .isEqualTo("302a300506032b6570032100"
                        + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");
        assertThat(HexFormat.of().formatHex(key.sign(new byte[0])))
                .startsWith("e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e06522490155");
    }

    @Test
    void aSignedEnvelopeSurvivesARoundTrip() throws Exception {
        SigningKey key = SigningKey.generate();
        Envelope signed = key.sign(UNSIGNED);

        Envelope read = Envelope.parse(signed.json());

        assertThat(read.payload()).isEqualTo(PAYLOAD);
        assertThat(read.signedBy(key.publisher())).isTrue();
        assertThat(read.signedBy(SigningKey.generate().publisher())).isFalse();
    }

    @Test
    void aSignatureOverDifferentBytesIsInvalid() {
        SigningKey key = SigningKey.generate();
        Envelope signed = key.sign(UNSIGNED);

        Envelope other = new Envelope("{\"a\":2}".getBytes(StandardCharsets.UTF_8), signed.signatures());
        Envelope cut = new Envelope(
                PAYLOAD, List.of(new Envelope.Signature(key.publisher().id(), new byte[] {1, 2})));

        assertThat(other.signedBy(key.publisher())).isFalse();
        assertThat(cut.signedBy(key.publisher())).isFalse();
    }

    @Test
    void signingAgainReplacesOnlyTheSignatureOfThatKey() {
        SigningKey one = SigningKey.generate();
        SigningKey other = SigningKey.generate();

        Envelope signed = one.sign(other.sign(one.sign(UNSIGNED)));

        assertThat(signed.signatures())
                .extracting(Envelope.Signature::keyid)
                .containsExactly(other.publisher().id(), one.publisher().id());
    }

    /** Returns the first test key from RFC 8032, in the format that openssl writes. */
    private SigningKey rfc8032() throws Exception {
        byte[] der = HexFormat.of()
                .parseHex("302e020100300506032b657004220420"
                        + "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60");
        Path file = folder.resolve("rfc.key");
        Files.writeString(file, Pem.text("PRIVATE KEY", der));
        return SigningKey.read(file);
    }
}
