package org.bowline.spi.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * Determines what a client may do. From {@link #VIEWER} upwards, each role includes all lower roles, except that a
 * viewer cannot pull images. {@link #METRICS} and {@link #PULL} are single-purpose roles for API tokens.
 */
public enum Role {
    /** An anonymous client, limited to the setup, sign-in and health routes. No user or token has this role. */
    @JsonProperty("anyone")
    ANYONE,
    /** Can read metrics. */
    @JsonProperty("metrics")
    METRICS,
    /** Can pull images from the registry. */
    @JsonProperty("pull")
    PULL,
    /** Can read status and settings, but not secrets or content. Cannot change anything. */
    @JsonProperty("viewer")
    VIEWER,
    /** Can admit hosts to the group, and upload and download content. */
    @JsonProperty("operator")
    OPERATOR,
    /** Can install code. */
    @JsonProperty("deployer")
    DEPLOYER,
    /** Can manage users, settings and API tokens, and change the group's leaders. */
    @JsonProperty("admin")
    ADMIN;

    /** Returns whether this role includes all permissions of {@code needed}. */
    public boolean covers(Role needed) {
        return this == needed
                || switch (needed) {
                    case METRICS -> covers(VIEWER);
                    case PULL -> covers(OPERATOR); // images count as content
                    default -> compareTo(needed) >= 0;
                };
    }

    /**
     * Refuses an action unless this role {@linkplain #covers covers} the needed one.
     *
     * @param action the subject of the message, such as {@code Rotating the keys}
     * @throws RefusedException {@code FORBIDDEN}
     */
    public void require(Role needed, String action) throws RefusedException {
        if (!covers(needed)) {
            throw new RefusedException(
                    Refusal.FORBIDDEN,
                    "%s requires the %s role, but your role is %s".formatted(action, needed.label(), label()));
        }
    }

    /** Returns whether this role can be assigned to a user. */
    public boolean isForUsers() {
        return covers(VIEWER);
    }

    /** Returns the name that is used in the API, such as {@code viewer}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the role with the given API name.
     *
     * @throws IllegalArgumentException if no assignable role has that name
     */
    public static Role parse(String word) {
        for (Role role : values()) {
            if (role != ANYONE && role.label().equals(word)) {
                return role;
            }
        }
        throw new IllegalArgumentException(
                "unknown role " + word + "; expected metrics, pull, viewer, operator, deployer or admin");
    }
}
