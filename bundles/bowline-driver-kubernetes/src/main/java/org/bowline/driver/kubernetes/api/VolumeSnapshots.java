package org.bowline.driver.kubernetes.api;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Snapshots of local volumes, for a module that changes applications. The service exists while the volumes module runs.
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
     * What a restore would do.
     *
     * @param targets the host that each volume is restored on, by the name of the volume that is replaced
     */
    record Restore(Plan plan, Map<String, HostId> targets) {
        public Restore {
            targets = Map.copyOf(targets);
        }
    }

    /**
     * Plans a {@link #restore}. The caller includes the plan in its own.
     *
     * @throws org.bowline.api.RefusedException if the restore is not possible
     */
    Restore planRestore(String namespace, String snapshot, Predicate<String> claims) throws IOException;

    /**
     * Binds the claims to new volumes with the snapshot's data, and returns why that failed. The old volumes are kept.
     *
     * @param targets the confirmed {@link Restore#targets}; the restore fails without a change if they differ now. The
     *     plan's fingerprint cannot serve here, because it also covers pods, which the caller has stopped since
     */
    Optional<String> restore(
            String id, String namespace, String snapshot, Map<String, HostId> targets, Actor actor, Watcher watcher)
            throws IOException;

    /**
     * Cancels a {@link #restore} if that is still possible, waits for its end, and returns whether the data was
     * restored.
     */
    boolean cancelRestore(String id, String namespace, Watcher watcher) throws IOException;
}
