package org.bowline.volumes.keys;

import java.util.Objects;
import org.bowline.api.identity.HostId;

/**
 * Says how to derive the key of a snapshot. It is not secret.
 *
 * @param master the {@link MasterKey#id}
 * @param claim the claim whose volume was captured, as {@code namespace/name}
 * @param host the host that captured it. Any host can report a volume of any claim, and must not get another host's key
 *     for that
 */
public record KeyId(String master, String claim, HostId host) {
    public KeyId {
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(claim, "claim");
        Objects.requireNonNull(host, "host");
    }
}
