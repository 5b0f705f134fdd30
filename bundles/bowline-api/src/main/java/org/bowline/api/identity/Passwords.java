package org.bowline.api.identity;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Hashes and verifies passwords with Argon2id (RFC 9106). Hashes use the PHC string format, such as
 * {@code $argon2id$v=19$m=19456,t=2,p=1$<salt>$<hash>}.
 *
 * <p>Thread-safe. Each call uses about 20 MiB of memory and tens of milliseconds of CPU time. Only a few calls run
 * concurrently, and the others wait.
 */
@ProviderType
public interface Passwords {
    /** Hashes a password with a random salt. */
    String hash(char[] password);

    /**
     * Returns whether the password matches the hash. The check takes the same time whether or not it succeeds.
     *
     * @param hash a hash in the PHC string format; a malformed hash never matches, but takes just as long to check
     */
    boolean matches(char[] password, String hash);
}
