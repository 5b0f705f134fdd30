package org.bowline.api.pairing;

import java.time.Duration;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Lets a leader admit hosts by reusable tokens, such as join tokens. A module registers it as a service; pairing uses
 * the one with the highest ranking, and refuses such tokens while there is none. Pairing checks the rules of linking,
 * limits failed attempts, and passes on only the SHA-256 of a secret, as hex.
 *
 * <p>Called concurrently on the threads that serve other hosts. Must not block.
 */
@ConsumerType
public interface TokenAuthority {
    /** Whether a token with this name and secret exists, valid or not. Both values are untrusted. */
    boolean knows(String name, String secretHash);

    /**
     * Describes one use of a token, without changing anything. Called several times during a link.
     *
     * @param retry whether this host already had a use of the token, in a link that it never confirmed
     * @throws RefusedException {@code JOIN_TOKEN_REFUSED} if the token cannot admit the host now
     */
    Use use(String name, String secretHash, boolean retry) throws RefusedException;

    /**
     * One use of a token.
     *
     * @param left the time until the token expires
     * @param commit counts the use; its changes and preconditions become part of the commit that admits the host
     */
    record Use(Duration left, Commit commit) {}
}
