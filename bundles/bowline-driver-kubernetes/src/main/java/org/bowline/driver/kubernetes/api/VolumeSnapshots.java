package org.bowline.driver.kubernetes.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Snapshots of local volumes, for a module that changes applications. The service exists while the snapshots module
 * runs.
 *
 * <p>Thread-safe. Calls block on the API server and need a control-plane node. Claims are written as
 * {@code namespace/name}. A call that is repeated with the same id, on any node, waits for the operation that the first
 * one started.
 */
@ProviderType
public interface VolumeSnapshots {
    /** Called about once a second during a wait. Throw to stop waiting; the operation continues. */
    @ConsumerType
    interface Watcher {
        void check() throws IOException;
    }

    /** Returns whether the namespace has volumes that snapshots are taken of. */
    boolean covers(String namespace) throws IOException;

    /** Takes a snapshot before an upgrade, and returns why it failed. The id becomes the snapshot's name. */
    Optional<String> take(String id, String namespace, Actor actor, Watcher watcher) throws IOException;

    /**
     * Returns sentences that describe a {@link #restore}, including which changes it reverts.
     *
     * @throws org.bowline.api.RefusedException if the restore is not possible
     */
    List<String> describeRestore(String namespace, String snapshot, Predicate<String> claims) throws IOException;

    /**
     * Binds the claims to new volumes with the snapshot's data, and returns why that failed. The old volumes are kept.
     */
    Optional<String> restore(
            String id, String namespace, String snapshot, Predicate<String> claims, Actor actor, Watcher watcher)
            throws IOException;

    /**
     * Cancels a {@link #restore} if that is still possible, waits for its end, and returns whether the data was
     * restored.
     */
    boolean cancelRestore(String id, String namespace, Watcher watcher) throws IOException;
}
