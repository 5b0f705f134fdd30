package org.bowline.rest.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import org.bowline.base.hash.Sha256;

/** Generates random secrets, and hashes them for storage. */
final class RandomSecrets {
    private static final int BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** An alphabet that omits easily confused letters and digits. */
    private static final String READABLE = "abcdefghjkmnpqrstuvwxyz23456789";

    private RandomSecrets() {}

    /** Returns 256 random bits, encoded for use in a header, a cookie or a URL. */
    static String random() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns a code that is easy to type: four groups of four characters, with 79 bits of entropy. */
    static String readable() {
        StringBuilder code = new StringBuilder();
        for (int i = 0; i < 16; i++) {
            code.append(i > 0 && i % 4 == 0 ? "-" : "");
            code.append(READABLE.charAt(RANDOM.nextInt(READABLE.length())));
        }
        return code.toString();
    }

    /** Returns the SHA-256 hash of the UTF-8 text as 64 lower-case hex digits. */
    static String sha256(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Compares two strings in constant time. */
    static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
