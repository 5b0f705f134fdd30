package org.bowline.rest.auth;

import java.util.Objects;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;

/**
 * A user who can sign in on this host.
 *
 * @param name the user name
 * @param role the user's role
 * @param hash the password hash, in the PHC string format
 * @param id distinguishes this user from an earlier one with the same name. If it is null, it is derived from the
 *     salted hash, and then survives changes of the password
 */
record User(String name, Role role, String hash, @Nullable String id) {
    private static final int ID_LENGTH = 16;

    /** The maximum length of a user name, in characters. */
    static final int MAX_NAME = 64;

    User {
        if (name.isBlank() || name.length() > MAX_NAME || name.chars().anyMatch(c -> c < ' ')) {
            throw new IllegalArgumentException(
                    "a user name must have 1 to " + MAX_NAME + " printable characters; its length is " + name.length());
        }
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(hash, "hash");
        if (id == null) {
            id = RandomSecrets.sha256(name + " " + hash).substring(0, ID_LENGTH);
        }
    }

    boolean isAdmin() {
        return role == Role.ADMIN;
    }

    User withRole(Role other) {
        return new User(name, other, hash, id);
    }

    User withHash(String other) {
        return new User(name, role, other, id);
    }

    /** Omits the password hash. */
    @Override
    public String toString() {
        return "user " + name + ", " + role.label();
    }
}
