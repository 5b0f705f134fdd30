package org.bowline.api.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * This host as its operator described it in {@code etc/bowline.yaml}, and as the machine is.
 *
 * <p>Safe for use by any thread. What changes something waits for the disk, the rest never.
 */
@ProviderType
public interface Host {
    /** What this host tells others of itself. */
    HostFacts facts();

    /** The one directory of all state; each module owns the sub-directory of its name. */
    Path data();

    /**
     * The directory of the files that the operator writes, such as {@code bowline.yaml}.
     *
     * @since 1.6
     */
    default Path etc() {
        return data().resolveSibling("etc");
    }

    /**
     * The transports that this host offers, by their names in {@link Endpoint}, the one that it prefers first.
     *
     * @since 1.1
     */
    default List<String> transports() {
        return facts().endpoints().stream().map(Endpoint::transport).distinct().toList();
    }

    /**
     * Prefers another transport from now on: it comes first in {@link #facts}, also after a restart.
     *
     * @param transport one of {@link #transports}
     * @throws IllegalArgumentException if this host does not offer it
     * @throws IOException if the disk fails; the old one stays preferred
     * @since 1.1
     */
    default void prefer(String transport) throws IOException {
        throw new IllegalArgumentException("this host does not support changing the transport");
    }

    /**
     * Gives this host another name from now on, also after a restart. The machine's own name stays.
     *
     * @param name as {@link HostFacts} takes it; empty: the one that the operator's file or the machine gives
     * @throws IllegalArgumentException if it is no name of a host
     * @throws IOException if the disk fails; the old name stays
     * @since 1.2
     */
    default void rename(String name) throws IOException {
        throw new IllegalArgumentException("this host cannot be renamed");
    }

    /**
     * Tells with whom this host talks now. An own address that leads to them comes first in {@link #facts} from then
     * on, unless the operator's file says which address this host has.
     *
     * @param others IP addresses of other members, as seen from here
     * @throws IOException if the disk fails; the order stays as it was
     * @since 1.3
     */
    default void talksWith(Collection<String> others) throws IOException {}

    /**
     * What the operator's file says about linking this host by a join token; empty if nothing, and after
     * {@link #joined}.
     *
     * @since 1.6
     */
    default Optional<JoinConfig> join() {
        return Optional.empty();
    }

    /**
     * Records that {@link #join} is done, also for later starts, and removes the secret from the operator's file.
     *
     * @throws IOException if the disk fails; the join is still to be done then
     * @since 1.6
     */
    default void joined() throws IOException {}

    /**
     * The current {@code bowline.yaml} as lines of the form {@code dotted.key: value}, with all values hidden that may
     * be secret.
     *
     * @throws IOException if the file cannot be read or parsed
     */
    String redactedConfig() throws IOException;

    /** Random, other at every start of the agent. */
    String bootId();
}
