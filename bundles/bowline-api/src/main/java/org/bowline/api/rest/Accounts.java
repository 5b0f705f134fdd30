package org.bowline.api.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the users, sessions and API tokens for this host's Local UI and REST API. The caller must verify that the
 * actor is an admin. Every change and every refusal is audited. A role is {@code viewer}, {@code operator},
 * {@code deployer} or {@code admin}; an API token may also have the role {@code pull} or {@code metrics}.
 *
 * <p>Thread-safe. Reads never block, and changes block on disk I/O. A change to a site user is a
 * {@link org.bowline.api.group.Group#commit commit}, so it also waits for the group and can be refused. Changing a user
 * ends that user's sessions.
 *
 * @since 1.1
 */
@ProviderType
public interface Accounts {
    /** The name of the slice with the group's users. It contains password hashes, so its values must never be shown. */
    String SLICE = "user-secrets";

    /** The prefix of a site user's account id. Any other id has a meaning only on the host that issued it. */
    String GROUP_ACCOUNT = "group:";

    /** Where a user is defined. */
    enum UserScope {
        /** In this host's local state. */
        @JsonProperty("host")
        HOST,
        /** In this host's {@code etc/bowline.yaml}. Only the password can be changed. */
        @JsonProperty("file")
        FILE,
        /** In the group's replicated state. The user can sign in on every host in the group. */
        @JsonProperty("site")
        GROUP
    }

    /**
     * A user who can sign in on this host.
     *
     * @param hidesGroupUser whether this user shadows a site user of the same name, which prevents the site user from
     *     signing in on this host
     */
    record UserRow(String name, String role, UserScope scope, boolean hidesGroupUser) {}

    /**
     * A browser session on this host. Timestamps come from this host's clock.
     *
     * @param id the session id, which is not secret
     * @param source the IP address from which the user signed in
     */
    record SessionRow(String id, String user, String source, Instant signedInAt, Instant usedAt) {}

    /**
     * An API token without its secret value.
     *
     * @param expiresAt the expiry time according to this host's clock; empty if the token never expires
     * @param inFile whether the token is defined in {@code etc/bowline.yaml}, in which case it can be revoked only by
     *     editing that file
     */
    record TokenRow(String id, String name, String role, Optional<Instant> expiresAt, boolean inFile) {}

    /**
     * A newly created API token.
     *
     * @param token the secret value, which is not stored and cannot be retrieved later
     */
    record NewToken(String id, String name, String role, Optional<Instant> expiresAt, String token) {
        /** Omits the secret value. */
        @Override
        public String toString() {
            return "token " + id;
        }
    }

    /** Returns all users, sorted by name. */
    List<UserRow> users();

    /**
     * Returns whether a user or an API token has been removed, has expired, or no longer has the permissions of a role.
     * For a site user, the result is false while the group's state is unknown.
     *
     * @param account the account id from a request or a command. A later user or token with the same name has another
     *     id
     */
    boolean hasLostRole(String account, String role);

    /**
     * Adds a user.
     *
     * @param ofGroup whether the user can sign in on every host in the group
     * @throws org.bowline.api.RefusedException {@code USER_EXISTS}, {@code USER_NAME_INVALID}, {@code ROLE_UNKNOWN},
     *     {@code PASSWORD_WEAK}, or {@code ADMIN_NEEDED} if the first user of this host or of the group is not an admin
     */
    void addUser(String name, String role, boolean ofGroup, char[] password, Actor actor) throws IOException;

    /**
     * Changes a user's role.
     *
     * @throws org.bowline.api.RefusedException {@code USER_UNKNOWN}, {@code ROLE_UNKNOWN}, {@code ADMIN_NEEDED},
     *     {@code SETTING_IN_FILE}
     */
    void changeRole(String name, String role, Actor actor) throws IOException;

    /**
     * Sets a user's password without requiring the old one.
     *
     * @throws org.bowline.api.RefusedException {@code USER_UNKNOWN}, {@code PASSWORD_WEAK}
     */
    void resetPassword(String name, char[] password, Actor actor) throws IOException;

    /**
     * Removes a user.
     *
     * @throws org.bowline.api.RefusedException {@code USER_UNKNOWN}, {@code ADMIN_NEEDED}, {@code SETTING_IN_FILE}
     */
    void removeUser(String name, Actor actor) throws IOException;

    /** Returns the active sessions, oldest first. */
    List<SessionRow> sessions();

    /**
     * Ends a browser session.
     *
     * @throws org.bowline.api.RefusedException {@code SESSION_UNKNOWN}
     */
    void endSession(String id, Actor actor) throws IOException;

    /** Returns the API tokens that are currently valid. */
    List<TokenRow> tokens();

    /**
     * Creates an API token for this host.
     *
     * @param days the lifetime in days, from 1 to 3660; empty for a token that never expires
     * @throws org.bowline.api.RefusedException {@code ROLE_UNKNOWN} or {@code REQUEST_INVALID}
     */
    NewToken createToken(String name, String role, OptionalInt days, Actor actor) throws IOException;

    /**
     * Revokes an API token.
     *
     * @throws org.bowline.api.RefusedException {@code API_TOKEN_UNKNOWN}, {@code SETTING_IN_FILE}
     */
    void revokeToken(String id, Actor actor) throws IOException;
}
