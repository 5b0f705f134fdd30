package org.bowline.spi.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/**
 * What a client may do. From {@link #VIEWER} on, each role includes all roles before it, except that a viewer cannot
 * pull images. {@link #METRICS} and {@link #PULL} are only for API tokens, and allow nothing else.
 */
public enum Role {
    /** Not signed in: first run, sign-in, health. No user or token has this role. */
    @JsonProperty("anyone")
    ANYONE,
    /** Reads the metrics. */
    @JsonProperty("metrics")
    METRICS,
    /** Pulls images from the registry. */
    @JsonProperty("pull")
    PULL,
    /** Reads status and settings, but no secret and no content, and changes nothing. */
    @JsonProperty("viewer")
    VIEWER,
    /** Admits hosts to the group, and uploads and downloads content. */
    @JsonProperty("operator")
    OPERATOR,
    /** Installs code. */
    @JsonProperty("deployer")
    DEPLOYER,
    /** Manages users, settings and API tokens, and decides who leads. */
    @JsonProperty("admin")
    ADMIN;

    /** Whether this role may do what {@code needed} may. */
    public boolean covers(Role needed) {
        return this == needed
                || switch (needed) {
                    case METRICS -> covers(VIEWER);
                    case PULL -> covers(OPERATOR); // an image is content
                    default -> compareTo(needed) >= 0;
                };
    }

    /** Whether a user can have this role. */
    public boolean isForUsers() {
        return covers(VIEWER);
    }

    /** The name on the wire, such as {@code viewer}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The role of that name on the wire.
     *
     * @throws IllegalArgumentException if nobody can be given such a role
     */
    public static Role ofWord(String word) {
        for (Role role : values()) {
            if (role != ANYONE && role.word().equals(word)) {
                return role;
            }
        }
        throw new IllegalArgumentException(
                "role " + word + ", expected metrics, pull, viewer, operator, deployer or admin");
    }
}
