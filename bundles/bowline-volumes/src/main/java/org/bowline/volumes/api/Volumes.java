package org.bowline.volumes.api;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Volumes and their snapshots, for a module that changes applications. The service exists while the volumes module
 * runs.
 *
 * <p>Thread-safe. Calls block on the API server and need a control-plane node. Claims are written as
 * {@code namespace/name}. A call that is repeated with the same id, on any node, waits for the operation that the first
 * one started.
 */
@ProviderType
public interface Volumes {
    /** The annotation of a claim that gives the last reason why it got no volume. Ignore it once the claim is bound. */
    String LAST_FAILURE = "bowline.io/last-provisioning-failure";

    /** Called about once a second during a wait. Throw to stop waiting; the operation continues. */
    @ConsumerType
    interface Watcher {
        void check() throws IOException;
    }

    /**
     * A volume. While it is current, the next claim with the same name gets it automatically, even in a new cluster.
     *
     * @param id the name of its PersistentVolume
     * @param hostName the host's id if it is no longer linked
     * @param linked whether its host is in the group. If not, its files cannot be erased
     * @param bytes the approximate size of its files; empty until its host has measured them
     * @param created when its claim got it, for example in a restore
     * @param origin empty unless an application is known to have written the data
     * @param stopped why its host does not let its pods run
     */
    record Volume(
            String id,
            String claim,
            HostId host,
            String hostName,
            boolean linked,
            Optional<Long> bytes,
            Instant created,
            Optional<Origin> origin,
            Optional<Reason> stopped) {
        public Volume(String id, String claim, HostId host, String hostName, Optional<Long> bytes) {
            this(id, claim, host, hostName, true, bytes, Instant.EPOCH, Optional.empty(), Optional.empty());
        }

        /** Returns the claim's name without its namespace. */
        public String claimName() {
            return claim.substring(claim.indexOf('/') + 1);
        }
    }

    /**
     * Returns the current volumes, sorted by claim, as the same instance until the group's state changes. Works on any
     * host, and does not block.
     */
    List<Volume> current();

    /** Like {@link #current}, followed by the volumes that a restore, a move or a reset has replaced. */
    List<Volume> currentAndReplaced();

    /**
     * Erases a volume whose claim has been deleted, and records that in the audit log. Its snapshots are kept.
     *
     * @throws org.bowline.api.RefusedException {@code NOT_FOUND}, {@code volume-in-use}, {@code volumes-busy} or
     *     {@code volume-not-erased}
     */
    void erase(String id, Actor actor) throws IOException;

    /** Prevents other storage classes from deleting the volumes of these claims together with the claims. */
    void retainForeign(Predicate<String> claims) throws IOException;

    /** Reserves the retained volumes of other storage classes for the next claims with the same names. */
    void reserveForeign(Predicate<String> claims) throws IOException;

    /**
     * The snapshot of one claim.
     *
     * @param time when it was taken
     */
    record SavedData(String claim, String name, Optional<Origin> origin, Instant time) {}

    /** Returns all snapshots, newest first. Works on any host, and does not block. */
    List<SavedData> snapshots();

    /** Records what the data in at least one volume belongs to. Later snapshots of these volumes get that origin. */
    void setOrigin(Set<String> ids, Origin origin) throws IOException;

    /** Returns the ids of the origins of all volumes and snapshots. Works on any host, and does not block. */
    Set<String> originsInUse();

    /** Returns the title of an operation that is giving claims of the namespace other volumes. Does not block. */
    Optional<String> runningReplacement(String namespace);

    /**
     * Returns the claims of a namespace whose pods a restore, move or reset has stopped, until they are ready again.
     * Does not block.
     *
     * @return the operation's title, by the claim's {@code namespace/name}
     */
    Map<String, String> interruptedClaims(String namespace);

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
