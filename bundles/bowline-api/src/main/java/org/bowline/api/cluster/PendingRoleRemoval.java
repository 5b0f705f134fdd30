package org.bowline.api.cluster;

import org.bowline.api.identity.HostId;

/**
 * A host that was removed from a cluster but has not yet reported that its role has stopped. The record is stored under
 * the host id in the slice {@link #SLICE}, and the host is shown as {@code In-Use (deleting)}.
 *
 * @param host the host id
 * @param cluster the id of the cluster that the host was in
 * @param name the name of that cluster
 */
public record PendingRoleRemoval(HostId host, String cluster, String name) {
    /** The name of the slice. Only the cluster module writes it. */
    public static final String SLICE = "departures";
}
