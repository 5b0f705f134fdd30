package org.bowline.api.identity;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;
import org.bowline.api.Subscription;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The hosts that this host trusts. A peer is trusted if and only if its key is in the group's member list. Only the
 * group module updates the list, which is loaded before the first connection is accepted.
 *
 * <p>Thread-safe. Only {@link #replace} blocks, because it writes to disk.
 */
@ProviderType
public interface Trust {
    /** Returns the member with the given id, which may be this host, or empty if it is not a member. */
    Optional<TrustedHost> find(HostId host);

    /** Returns all members, including this host. */
    Collection<TrustedHost> all();

    /**
     * Returns whether any member has an endpoint at the given address.
     *
     * @since 1.4
     */
    default boolean hasMemberAt(InetAddress address) {
        String ip = IpLiteral.of(address);
        return all().stream()
                .flatMap(host -> host.endpoints().stream())
                .anyMatch(endpoint -> endpoint.ip().equals(ip));
    }

    /**
     * Returns whether the given host may currently open a channel to this host for the given protocol. A non-member may
     * open only {@code pair/…}. This is checked during the handshake, and again for every open channel whenever the
     * member list changes.
     *
     * @param protocol the protocol name and major version, such as {@code feed/1}
     */
    boolean mayOpen(HostId host, String protocol);

    /**
     * Atomically replaces the member list, syncs it to disk, and then notifies the listeners.
     *
     * @param members all members, including this host
     * @param revision the group revision of this list
     * @throws IOException if the list cannot be saved; in that case, only hosts that are in both the old and new lists
     *     remain trusted
     */
    void replace(Collection<TrustedHost> members, long revision) throws IOException;

    /** Registers a change listener. It runs on the thread that made the change, and must not block. */
    Subscription watch(Runnable changed);
}
