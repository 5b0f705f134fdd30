package org.bowline.identity.password;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.bowline.api.identity.Passwords;
import org.osgi.service.component.annotations.Component;

/**
 * Hashes passwords with Argon2id, using 19 MiB, two passes and one lane. Can verify hashes that use up to 64 MiB, ten
 * passes and four lanes. Concurrent calls share a 64 MiB budget, which is enough for three default hashes or one
 * maximum-size hash.
 */
@Component
public final class Argon2idPasswords implements Passwords {
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Semaphore memoryKiB = new Semaphore(PhcHash.MAX_MEMORY_KIB, true);

    /** Returns whether the hash is well-formed and within the cost limits. */
    public static boolean reads(String hash) {
        return PhcHash.parse(hash).isPresent();
    }

    /** Uses the minimum cost recommended by the OWASP Password Storage Cheat Sheet. */
    private static PhcHash withDefaultCost(byte[] salt, byte[] hash) {
        return new PhcHash(19456, 2, 1, salt, hash);
    }

    @Override
    public String hash(char[] password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] hash = derive(password, withDefaultCost(salt, new byte[0]), HASH_BYTES);
        return withDefaultCost(salt, hash).toString();
    }

    @Override
    public boolean matches(char[] password, String hash) {
        Optional<PhcHash> readable = PhcHash.parse(hash);
        PhcHash expected = readable.orElseGet(() -> withDefaultCost(new byte[SALT_BYTES], new byte[0]));
        int length = readable.isPresent() ? expected.hash().length : HASH_BYTES;
        return MessageDigest.isEqual(
                derive(password, expected, length), expected.hash()); // an empty hash never matches
    }

    private byte[] derive(char[] password, PhcHash parameters, int length) {
        byte[] bytes = utf8(password);
        memoryKiB.acquireUninterruptibly(parameters.memoryKiB());
        try {
            return parameters.derive(bytes, length);
        } finally {
            memoryKiB.release(parameters.memoryKiB());
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static byte[] utf8(char[] password) {
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password));
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        encoded.clear().put(new byte[encoded.capacity()]); // erases this copy of the password
        return bytes;
    }
}
