package org.bowline.api.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * This host's configuration, from {@code etc/bowline.yaml} and from the machine itself.
 *
 * <p>Thread-safe. Methods that make changes block on disk I/O, and getters never block.
 */
@ProviderType
public interface Host {
    /** Returns the description of this host that is sent to other hosts. */
    HostFacts facts();

    /** Returns the directory that contains all state. Each module owns a subdirectory with the module's name. */
    Path data();

    /**
     * Returns the directory that contains the operator's configuration files, such as {@code bowline.yaml}.
     *
     * @since 1.6
     */
    default Path etc() {
        return data().resolveSibling("etc");
    }

    /**
     * Returns the names of the transports that this host offers, starting with the preferred one.
     *
     * @since 1.1
     */
    default List<String> transports() {
        return facts().endpoints().stream().map(Endpoint::transport).distinct().toList();
    }

    /**
     * Sets the preferred transport, which is listed first in {@link #facts}. The choice survives a restart.
     *
     * @param transport one of the {@link #transports}
     * @throws IllegalArgumentException if this host does not offer the transport
     * @throws IOException if the choice cannot be saved; the previous one remains in effect
     * @since 1.1
     */
    default void prefer(String transport) throws IOException {
        throw new IllegalArgumentException("this host does not support changing the transport");
    }

    /**
     * Renames this host. The name survives a restart and does not affect the operating system's host name.
     *
     * @param name a name that {@link HostFacts#requireName} accepts, or an empty string to use the name from
     *     {@code bowline.yaml} or the operating system
     * @throws IllegalArgumentException if the name is not valid
     * @throws IOException if the name cannot be saved; the previous one remains in effect
     * @since 1.2
     */
    default void rename(String name) throws IOException {
        throw new IllegalArgumentException("this host cannot be renamed");
    }

    /**
     * Reports the peers that this host is communicating with. The local address used to reach them is then listed first
     * in {@link #facts}, unless {@code bowline.yaml} specifies this host's addresses.
     *
     * @param others the IP addresses of other members, as seen from this host
     * @throws IOException if the new order cannot be saved; the previous one remains in effect
     * @since 1.3
     */
    default void reportPeerAddresses(Collection<String> others) throws IOException {}

    /**
     * Returns the join token configuration from {@code bowline.yaml}. Returns empty if there is none, or after
     * {@link #markJoined} has been called.
     *
     * @since 1.6
     */
    default Optional<JoinConfig> join() {
        return Optional.empty();
    }

    /**
     * Durably records that this host has joined, and removes the token's secret from {@code bowline.yaml}.
     *
     * @throws IOException if writing fails; the join then remains pending
     * @since 1.6
     */
    default void markJoined() throws IOException {}

    /**
     * Returns the current {@code bowline.yaml} as lines of the form {@code dotted.key: value}. Values that may be
     * secret are redacted.
     *
     * @throws IOException if the file cannot be read or parsed
     */
    String redactedConfig() throws IOException;

    /** Returns a random id that changes each time the agent starts. */
    String bootId();
}
