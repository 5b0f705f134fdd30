package org.bowline.identity.password;

import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * An Argon2id hash (RFC 9106) in the PHC string format, such as {@code $argon2id$v=19$m=19456,t=2,p=1$<salt>$<hash>}.
 * The salt and hash are in unpadded base64. The cost limits prevent a configured hash from exhausting the agent's
 * memory.
 *
 * @param memoryKiB the memory cost in KiB, {@code m}
 * @param passes the number of passes, {@code t}
 * @param lanes the degree of parallelism, {@code p}
 */
record PhcHash(int memoryKiB, int passes, int lanes, byte[] salt, byte[] hash) {
    /** The maximum memory cost of a hash. */
    static final int MAX_MEMORY_KIB = 64 << 10;

    private static final int MAX_PASSES = 10;
    private static final int MAX_LANES = 4;
    private static final int MIN_KIB_PER_LANE = 8;
    /** Allows a salt of 8 to 64 bytes and a hash of 16 to 64 bytes. */
    private static final Pattern FORM = Pattern.compile("\\$argon2id\\$v=19\\$m=([1-9]\\d{0,5}),t=([1-9]\\d?),p=([1-9])"
            + "\\$([A-Za-z0-9+/]{11,86})\\$([A-Za-z0-9+/]{22,86})");

    private static final Base64.Encoder BASE64 = Base64.getEncoder().withoutPadding();

    PhcHash {
        if (lanes > MAX_LANES
                || passes > MAX_PASSES
                || memoryKiB < MIN_KIB_PER_LANE * lanes
                || memoryKiB > MAX_MEMORY_KIB) {
            throw new IllegalArgumentException("invalid Argon2 cost m=%d,t=%d,p=%d".formatted(memoryKiB, passes, lanes)
                    + "; memory must be between 8 KiB per lane and 64 MiB, with at most 10 passes and 4 lanes");
        }
    }

    /** Parses a hash. Returns empty if it is malformed or exceeds the cost limits. */
    static Optional<PhcHash> parse(String text) {
        Matcher part = FORM.matcher(text);
        if (!part.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new PhcHash(
                    Integer.parseInt(part.group(1)),
                    Integer.parseInt(part.group(2)),
                    Integer.parseInt(part.group(3)),
                    Base64.getDecoder().decode(part.group(4)),
                    Base64.getDecoder().decode(part.group(5))));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // cost out of range, or invalid base64
        }
    }

    /**
     * Returns a string in the format accepted by {@link #parse}. The string includes the hash, so treat it as a secret.
     */
    @Override
    public String toString() {
        return "$argon2id$v=19$m=%d,t=%d,p=%d$%s$%s"
                .formatted(memoryKiB, passes, lanes, BASE64.encodeToString(salt), BASE64.encodeToString(hash));
    }

    /** Hashes a password with the same salt and cost. */
    byte[] derive(byte[] password, int length) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKiB)
                .withIterations(passes)
                .withParallelism(lanes)
                .withSalt(salt)
                .build());
        byte[] derived = new byte[length];
        generator.generateBytes(password, derived);
        return derived;
    }
}
