package org.bowline.volumes.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.AEADBadTagException;
import org.bowline.base.hash.Sha256;
import org.junit.jupiter.api.Test;

class AesSivTest {
    private static final HexFormat HEX = HexFormat.of();

    private static byte[] sequence(int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (i % 251);
        }
        return bytes;
    }

    @Test
    void matchesTheExampleInRfc5297() throws Exception {
        AesSiv cipher = new AesSiv(HEX.parseHex("fffefdfcfbfaf9f8f7f6f5f4f3f2f1f0f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff"));
        String header = "101112131415161718191a1b1c1d1e1f2021222324252627";
        byte[] plaintext = HEX.parseHex("112233445566778899aabbccddee");

        assertThat(HEX.formatHex(cipher.encrypt(HEX.parseHex(header), plaintext, plaintext.length)))
                .isEqualTo(header + "85632d07c6e8f37f950acd320a2ecc9340c02b9690c4dc04daef7f6afe5c");
    }

    /** The expected hash is that of the same messages from OpenSSL's AES-256-SIV. */
    @Test
    void matchesOpenSslAroundTheBoundariesOfBlocksAndSlices() throws Exception {
        AesSiv cipher = new AesSiv(sequence(64));
        MessageDigest all = Sha256.digest();
        for (int header : List.of(1, 16, 36, 32_772)) {
            for (int length : List.of(1, 15, 16, 17, 31, 32, 33, 8191, 8192, 8193, 8208, 8209, 262_200)) {
                byte[] message = cipher.encrypt(sequence(header), sequence(length + 5), length);
                assertThat(cipher.decrypt(message, header)).isEqualTo(sequence(length));
                all.update(message);
            }
        }

        assertThat(Sha256.hex(all)).isEqualTo("261a499c50d2fbbe3f3ef5982c13a3944f714d2fa85891d6c5d56ecd3e40532c");
    }

    @Test
    void rejectsEveryChangeAndTruncation() throws Exception {
        AesSiv cipher = new AesSiv(sequence(64));
        byte[] message = cipher.encrypt(sequence(4), sequence(40), 40);

        for (int i = 0; i < message.length; i++) {
            byte[] changed = message.clone();
            changed[i] ^= (byte) 0x80;
            for (byte[] forged : List.of(changed, Arrays.copyOf(message, i))) {
                assertThatThrownBy(() -> cipher.decrypt(forged, 4)).isInstanceOf(AEADBadTagException.class);
            }
        }
    }
}
