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
 * Who may use the Local UI and REST of this host: users, their sessions, and API tokens. The caller checks that it acts
 * for an admin. Every change and every refusal is audited. A role is {@code viewer}, {@code operator}, {@code deployer}
 * or {@code admin}; an API token may also have the role {@code pull} or {@code metrics}.
 *
 * <p>Safe for use by any thread. What reads never waits. A change waits for the disk; a change of a user of the group
 * waits and is refused like any {@link org.bowline.api.group.Group#commit commit}. It ends the sessions of that user.
 *
 * @since 1.1
 */
@ProviderType
public interface Accounts {
    /** The slice of the group's users. It holds hashes of passwords, so its values must never be shown. */
    String SLICE = "user-secrets";

    /** Where a user is kept. */
    enum UserScope {
        /** In the state of this host. */
        @JsonProperty("host")
        HOST,
        /** In {@code etc/bowline.yaml} of this host; only the password can be changed. */
        @JsonProperty("file")
        FILE,
        /** In the log of the group: the user can sign in on all its hosts. */
        @JsonProperty("group")
        GROUP
    }

    /**
     * Somebody who can sign in here.
     *
     * @param hidesGroupUser whether the group has a user of the same name, who therefore cannot sign in here
     */
    record UserRow(String name, String role, UserScope scope, boolean hidesGroupUser) {}

    /**
     * A browser that is signed in here; the times are by this host's clock.
     *
     * @param id names it, and is no secret
     * @param source the IP address from which the user signed in
     */
    record SessionRow(String id, String user, String source, Instant signedInAt, Instant usedAt) {}

    /**
     * An API token without its text.
     *
     * @param expiresAt by this host's clock; empty if it does not
     * @param inFile whether it is in {@code etc/bowline.yaml}, and can only be revoked there
     */
    record TokenRow(String id, String name, String role, Optional<Instant> expiresAt, boolean inFile) {}

    /**
     * An API token that was just made.
     *
     * @param token its text, which is kept nowhere
     */
    record NewToken(String id, String name, String role, Optional<Instant> expiresAt, String token) {
        /** Without the text. */
        @Override
        public String toString() {
            return "token " + id;
        }
    }

    /** All users, by name. */
    List<UserRow> users();

    /**
     * Adds a user.
     *
     * @param ofGroup whether the user can sign in on all hosts of the group
     * @throws org.bowline.api.RefusedException {@code USER_EXISTS}, {@code USER_NAME_INVALID}, {@code ROLE_UNKNOWN},
     *     {@code PASSWORD_WEAK}; {@code ADMIN_NEEDED} if the first user of this host or of the group is no admin
     */
    void addUser(String name, String role, boolean ofGroup, char[] password, Actor actor) throws IOException;

    /**
     * Gives a user another role.
     *
     * @throws org.bowline.api.RefusedException {@code USER_UNKNOWN}, {@code ROLE_UNKNOWN}, {@code ADMIN_NEEDED},
     *     {@code SETTING_IN_FILE}
     */
    void changeRole(String name, String role, Actor actor) throws IOException;

    /**
     * Gives a user another password, without asking for the old one.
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

    /** The open sessions, the oldest first. */
    List<SessionRow> sessions();

    /**
     * Signs a browser out.
     *
     * @throws org.bowline.api.RefusedException {@code SESSION_UNKNOWN}
     */
    void endSession(String id, Actor actor) throws IOException;

    /** The API tokens that are valid now. */
    List<TokenRow> tokens();

    /**
     * Makes an API token for this host.
     *
     * @param days until it expires, 1 to 3660; empty if it does not
     * @throws org.bowline.api.RefusedException {@code ROLE_UNKNOWN}, {@code REQUEST_INVALID}
     */
    NewToken makeToken(String name, String role, OptionalInt days, Actor actor) throws IOException;

    /**
     * Revokes an API token.
     *
     * @throws org.bowline.api.RefusedException {@code API_TOKEN_UNKNOWN}, {@code SETTING_IN_FILE}
     */
    void revokeToken(String id, Actor actor) throws IOException;
}
