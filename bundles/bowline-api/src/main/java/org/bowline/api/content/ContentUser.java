package org.bowline.api.content;

import java.util.List;
import java.util.Map;
import org.bowline.api.group.Precondition;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Protects the content that a module needs from being removed. A module registers this as a service.
 *
 * <p>The service is called from any thread before each removal, and must not block. If it is unregistered, for example
 * during a module update, its last result applies until a service of the same class is registered or the content module
 * restarts.
 *
 * @since 3.3
 */
@ConsumerType
public interface ContentUser {
    /** Returns the content that the module needs, based on the group's current state. */
    Needs needs();

    /**
     * The content that a module needs at one revision of the group's state.
     *
     * @param users maps the digest of a content item or an {@link Image} to a description of what uses it, such as
     *     {@code cluster edge}. An archive that contains a needed image can be removed only if another archive also
     *     contains that image
     * @param unchanged preconditions that fail if these needs have changed. They are committed with the removal, so a
     *     removal cannot affect content that is needed by a concurrent change on another leader
     */
    record Needs(Map<Digest, String> users, List<Precondition> unchanged) {
        public Needs {
            users = Map.copyOf(users);
            unchanged = List.copyOf(unchanged);
        }
    }
}
