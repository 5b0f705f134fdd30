package org.bowline.api.peers;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Checks one aspect of this host's health. A module registers this as a service. The peers module runs all checks every
 * few seconds and publishes the result in presence as a {@link HealthReport}.
 */
@ConsumerType
public interface HealthCheck {
    /** Returns a short, stable name, such as {@code store-space}. */
    String name();

    /**
     * Returns the tags of this check, such as {@code storage}. Operators can select a check by name or by tag.
     *
     * @since 1.4
     */
    default List<String> tags() {
        return List.of();
    }

    /**
     * Returns the current problem, or empty if the check passes. May be called from any thread, and must not wait for
     * another host.
     */
    Optional<Reason> problem();
}
