package org.bowline.api.cluster;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Manages the user data on the nodes of a cluster whose driver {@linkplain RoleDriver#hasStorage has storage}, and
 * takes part in the changes that affect this data. Register it as a service. While the service is missing, no reachable
 * node can be removed, and the cluster cannot be recovered.
 *
 * <p>Called concurrently on the group's leaders. Calls may block for a few seconds. The returned plans are included in
 * the plan of the change, so they can refuse it.
 *
 * @since 4.0
 */
@ConsumerType
public interface ClusterStorage {
    /** Returns the {@linkplain RoleDriver#name name} of the driver whose clusters this service manages. */
    String driver();

    /**
     * Describes what {@link #evacuate} would do.
     *
     * @param successor the host that joins the cluster in the node's place
     */
    Plan planEvacuation(HostId node, Optional<HostId> successor) throws IOException;

    /**
     * Continues to move the data off a node, which leaves the cluster once this method has returned. The call is
     * repeated every 2 seconds, possibly on another leader, unless the user cancels the removal.
     *
     * @param successor the node that should get the data if it can
     * @throws IOException while the removal has to wait; users see the message
     */
    void evacuate(HostId node, Optional<HostId> successor) throws IOException;

    /**
     * A planned restore of a lost host's data.
     *
     * @param plan says which writes are lost
     * @param copies the serial number of the copy that the plan names, by the id of each volume that can be restored
     */
    record Rescue(Plan plan, Map<String, Long> copies) {
        public Rescue {
            copies = Map.copyOf(copies);
        }
    }

    /**
     * Describes what {@link #rescue} would do. Must work while the cluster is down, must not contact the host or count
     * on its copies, and must not refuse.
     */
    Rescue planRescue(HostId host, Optional<HostId> successor) throws IOException;

    /**
     * Continues to restore the data of a host that has left the cluster. The call is repeated like {@link #evacuate}.
     *
     * @param successor the node that should get the data if it can
     * @param copies see {@link Rescue#copies}. No other volume and no older copy may be restored
     * @throws IOException until all of these volumes are on other hosts; users see the message
     */
    void rescue(HostId host, Optional<HostId> successor, Map<String, Long> copies) throws IOException;

    /** Describes the removal of a node without an evacuation. Must work while the cluster is down. */
    Plan planLoss(HostId node) throws IOException;

    /** Describes what the deletion of the cluster means for the data. Must work while the cluster is down. */
    Plan planDeletion() throws IOException;

    /**
     * Describes what it means for the data if the cluster's objects return to an earlier time. Must work without a
     * quorum. If the plan has a phrase, the user must type it in addition to the cluster's name.
     */
    Plan planRestore(Instant takenAt);

    /**
     * Changes the objects of a restored or recovered cluster so that none leads to data that has been replaced. Nothing
     * else uses them until a call has returned. The call is repeated after a failure or a crash. Must work without a
     * quorum.
     */
    void fence(StoredObjects objects) throws IOException;
}
