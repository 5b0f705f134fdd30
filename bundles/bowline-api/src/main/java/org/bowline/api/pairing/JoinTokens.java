package org.bowline.api.pairing;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Join tokens link many hosts without a person at each: a new host finds one in its {@code bowline.yaml}, and links
 * itself when it starts. The group keeps each token's hash, end and remaining uses, so every leader accepts it and can
 * revoke it.
 *
 * <p>Safe for use by any thread. {@link #list} never waits; a change waits for the group's commit, and is audited.
 *
 * @since 1.4
 */
@ProviderType
public interface JoinTokens {
    /** The longest life of a token: a year. */
    int MAX_HOURS = 366 * 24;

    /** The most hosts that one token can link. */
    int MAX_USES = 1000;

    /**
     * A join token without its secret.
     *
     * @param expiresAt by the clock of the host on which it was created
     * @param uses how many hosts it could link at first
     * @param usesLeft how many more it can link
     * @param state whether this host would accept it now
     */
    record Row(String name, String createdBy, Instant expiresAt, int uses, int usesLeft, State state) {}

    /** Whether a token is accepted. */
    enum State {
        @JsonProperty("valid")
        VALID,
        @JsonProperty("used-up")
        USED_UP,
        @JsonProperty("expired")
        EXPIRED,
        /** This host's clock shows a time before the token was created, so it cannot tell how old the token is. */
        @JsonProperty("not-yet-valid")
        NOT_YET_VALID
    }

    /**
     * A new token. Its secret is shown only this once, and is hidden by {@link #toString}.
     *
     * @param yaml the section {@code join} for the {@code bowline.yaml} of the new hosts
     */
    record Created(String name, Instant expiresAt, int uses, String yaml) {
        @Override
        public String toString() {
            return "join token " + name;
        }
    }

    /** All tokens that were not revoked, by name. */
    List<Row> list();

    /**
     * Creates a token. A host that is on its own leads from then on, as after Generate token.
     *
     * @param name lower-case letters, digits and dashes, at most 32
     * @param hours how long it is valid, 1 to {@link #MAX_HOURS}
     * @param uses how many hosts it can link, 1 to {@link #MAX_USES}
     * @throws RefusedException {@code JOIN_TOKEN_INVALID}, {@code JOIN_TOKEN_EXISTS}, or why this host cannot lead
     */
    Created create(String name, int hours, int uses, Actor actor) throws IOException;

    /**
     * Ends a token at once. The hosts that it has linked stay linked.
     *
     * @throws RefusedException {@code JOIN_TOKEN_UNKNOWN}, or why this host can change nothing of the group
     */
    void revoke(String name, Actor actor) throws IOException;
}
