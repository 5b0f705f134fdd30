package org.bowline.api.pairing;

import java.time.Duration;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Lets a leader admit hosts that present reusable tokens, such as join tokens. A module registers this as a service.
 * The pairing module uses the highest-ranked service, and refuses reusable tokens if there is none. The pairing module
 * also enforces the linking rules, limits failed attempts, and gives the service only the hex-encoded SHA-256 hash of
 * each secret.
 *
 * <p>Called concurrently on the threads that serve other hosts. Must not block.
 */
@ConsumerType
public interface TokenAuthority {
    /**
     * Returns whether a token with this name and secret exists, even if it is no longer valid. Both arguments are
     * untrusted.
     */
    boolean knows(String name, String secretHash);

    /**
     * Prepares to redeem a token, without changing anything. Called several times during a link.
     *
     * @param retry whether the joining host already used this token in a link that it never confirmed
     * @throws RefusedException {@code JOIN_TOKEN_REFUSED} if the token cannot admit the host now
     */
    Use use(String name, String secretHash, boolean retry) throws RefusedException;

    /**
     * One use of a token.
     *
     * @param remaining the time until the token expires
     * @param commit the changes and preconditions that record the use; they become part of the commit that admits the
     *     host
     */
    record Use(Duration remaining, Commit commit) {}
}
