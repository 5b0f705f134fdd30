package org.bowline.api.cluster;

import org.bowline.api.identity.HostId;

/**
 * That a host has no role any more and did not say yet that all of it has ended there: the value at its host's id in
 * the slice {@link #SLICE}. Such a host is shown as {@code In-Use (deleting)}.
 *
 * @param host which one
 * @param cluster the id of the cluster that it was in
 * @param name of that cluster
 */
public record PendingRoleRemoval(HostId host, String cluster, String name) {
    /** The slice, which the module of clusters alone writes. */
    public static final String SLICE = "departures";
}
