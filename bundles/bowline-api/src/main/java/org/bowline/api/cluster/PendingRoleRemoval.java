package org.bowline.api.cluster;

import org.bowline.api.identity.HostId;

/**
 * A host that has lost its role and has not yet reported that all of it has ended. It is stored under the id of the
 * host in the slice {@link #SLICE}, and the host is shown as {@code In-Use (deleting)}.
 *
 * @param host which one
 * @param cluster the id of the cluster that it was in
 * @param name of that cluster
 */
public record PendingRoleRemoval(HostId host, String cluster, String name) {
    /** The slice, which the module of clusters alone writes. */
    public static final String SLICE = "departures";
}
