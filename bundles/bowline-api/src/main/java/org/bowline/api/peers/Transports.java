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
 * The transports that this host offers and uses. A host connects over its preferred transport if the peer offers it,
 * and falls back to another transport otherwise.
 *
 * <p>Thread-safe. Only {@link #prefer} blocks, because it writes to disk.
 *
 * @since 1.1
 */
@ProviderType
public interface Transports {
    /** Returns the transports that this host offers, starting with the preferred one. */
    List<String> offered();

    /** Returns the transports of the open channels to and from each host. Hosts without an open channel are omitted. */
    Map<HostId, Set<String>> inUse();

    /**
     * Sets the preferred transport, which survives a restart. New connections use this transport whenever it can reach
     * the peer. Outgoing connections over other transports are closed shortly afterwards and reopened on demand.
     * Incoming connections are not affected.
     *
     * @param transport one of the {@link #offered} transports
     * @throws org.bowline.api.RefusedException {@code SETTING_IN_FILE} if this host does not offer the transport
     * @throws IOException if the choice cannot be saved; nothing is changed
     */
    void prefer(String transport) throws IOException;

    /** Returns a summary for REST and the shell. */
    default View view() {
        List<String> offered = offered();
        List<InUse> hosts = new ArrayList<>();
        new TreeMap<>(inUse()).forEach((host, used) -> hosts.add(new InUse(host, new TreeSet<>(used))));
        return new View(new TreeSet<>(offered), offered.get(0), hosts);
    }

    /** The transports that this host offers, and those that it currently uses. */
    record View(Set<String> offered, String preferred, List<InUse> hosts) {}

    /** The transports of the open channels to one host. */
    record InUse(HostId host, Set<String> transports) {}
}
