package org.bowline.api.cluster;

import java.util.Map;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * What happens to the user data of a host that was replaced or stolen. It outlasts the host's node, because a lost node
 * has to leave before its successor can join.
 *
 * @param host the host that leaves
 * @param successor the host that should get the data; null if any node may
 * @param copies the confirmed {@link ClusterStorage.Rescue#copies}; empty if nothing is restored
 * @param why what the restore is doing or waiting for; empty until it has begun
 * @since 4.0
 */
public record Handover(HostId host, @Nullable HostId successor, Map<String, Long> copies, String why) {
    public Handover {
        copies = Map.copyOf(copies);
    }

    /** Returns a copy with the given progress. */
    public Handover withReason(String reason) {
        return new Handover(host, successor, copies, reason);
    }
}
