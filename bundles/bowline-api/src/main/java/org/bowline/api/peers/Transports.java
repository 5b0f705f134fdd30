package org.bowline.api.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Over which transports this host talks with others, and which one it prefers. A host dials over the transport that it
 * prefers itself, if the other one offers it, else over another.
 *
 * <p>Safe for use by any thread. Only {@link #prefer} waits, for the disk.
 *
 * @since 1.1
 */
@ProviderType
public interface Transports {
    /** What this host offers, the preferred one first. */
    List<String> offered();

    /**
     * Over which transports channels with each host are open now, dialled by either side; a host without any is not
     * among them.
     */
    Map<HostId, Set<String>> inUse();

    /**
     * Prefers another transport, also after a restart. Who answers over it is dialled over it from then on; what was
     * dialled before over another one is closed in a moment, and dialled again by whoever needs it. What others dialled
     * is theirs.
     *
     * @param transport one of {@link #offered}
     * @throws org.bowline.api.RefusedException {@code SETTING_IN_FILE} if this host does not offer it
     * @throws IOException if the disk fails; nothing is changed then
     */
    void prefer(String transport) throws IOException;

    /** What REST and the shell show. */
    default View view() {
        List<String> offered = offered();
        List<InUse> hosts = new ArrayList<>();
        new TreeMap<>(inUse()).forEach((host, used) -> hosts.add(new InUse(host, new TreeSet<>(used))));
        return new View(new TreeSet<>(offered), offered.get(0), hosts);
    }

    /** The transports of this host, and those over which it is connected now. */
    record View(Set<String> offered, String preferred, List<InUse> hosts) {}

    /** Over which transports channels with one host are open. */
    record InUse(HostId host, Set<String> transports) {}
}
