package org.bowline.api.content;

import java.util.List;
import java.util.Map;
import org.bowline.api.group.Precondition;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Declares the content that a module needs, so that nobody can remove it. A module registers this as a service.
 *
 * <p>Called from any thread before each removal, and must not block. When the service is unregistered, for example
 * during an update of its module, its last answer applies until a service of the same class is registered or the
 * content module restarts.
 *
 * @since 3.3
 */
@ConsumerType
public interface ContentUser {
    /** Returns what the module needs, according to the group's current state. */
    Needs needs();

    /**
     * What a module needs at one revision of the group's state.
     *
     * @param users by the digest of content or of an {@link Image}, who needs it, such as {@code cluster edge}. An
     *     archive with a needed image can be removed only if another archive provides that image
     * @param unchanged preconditions that fail if these needs have changed. The removal is committed with them, so a
     *     concurrent change on another leader cannot lose its content
     */
    record Needs(Map<Digest, String> users, List<Precondition> unchanged) {
        public Needs {
            users = Map.copyOf(users);
            unchanged = List.copyOf(unchanged);
        }
    }
}
