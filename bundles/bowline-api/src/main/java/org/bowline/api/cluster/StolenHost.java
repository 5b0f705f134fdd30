package org.bowline.api.cluster;

import org.bowline.api.identity.HostId;

/**
 * A host that was unlinked as stolen. The record is stored under the host id in the slice {@link #SLICE}, and is never
 * changed or removed. The host's key cannot be linked again, and join tokens with a lower revision are refused.
 *
 * @param host the host id
 * @param name the last name of the host
 * @param cluster the id of the group's cluster at that time
 * @param rotated whether the cluster's driver could rotate its keys
 * @since 4.0
 */
public record StolenHost(HostId host, String name, String cluster, boolean rotated) {
    /** The name of the slice. Only the cluster module writes it. */
    public static final String SLICE = "stolen-hosts";
}
