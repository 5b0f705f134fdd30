package org.bowline.api.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Moves the workloads off a node before its host is rebooted. A driver whose cluster can do that registers this as a
 * service.
 *
 * <p>Called on the group's leaders, possibly on a different one each time. Calls may block for a few seconds.
 *
 * @since 4.0
 */
@ConsumerType
public interface NodeDrainer {
    /** Returns the {@linkplain RoleDriver#name name} of the driver whose clusters this service manages. */
    String driver();

    /**
     * Describes which workloads would be down if these nodes were drained and rebooted one at a time. The plan is
     * included in that of the reboot, so it can refuse it.
     */
    Plan plan(List<HostId> nodes) throws IOException;

    /**
     * Keeps new workloads off a node, and continues to move the others. Call it every second until it is done.
     *
     * @param elapsed the time since the first call. A workload that cannot start elsewhere holds a node only briefly
     * @return what the node is waiting for, as a phrase; empty if it is drained
     */
    Optional<String> drain(HostId node, Duration elapsed) throws IOException;

    /** Lets a node run workloads again, unless a user had excluded it. Has no effect if the host is not a node. */
    void uncordon(HostId node) throws IOException;

    /** Returns the nodes that have been drained and not uncordoned, as far as this host knows. Does not block. */
    List<HostId> drainedNodes();

    /** Returns how many replicas each workload lacks, by its name, omitting zeros. Throws if that is unknown. */
    Map<String, Integer> missingReplicas() throws IOException;
}
