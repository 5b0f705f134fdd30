package org.bowline.api.peers;

import java.util.Map;
import java.util.Set;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The status that each host publishes about itself. Presence is small, soft state: it is not stored in the replicated
 * log, does not survive a restart, and tolerates duplicate and lost messages.
 *
 * <p>The group module decides which hosts to connect to. Leaders act as failure detectors: a host is unreachable after
 * five seconds without a message, and is reachable again after three consecutive heartbeats (sent once a second).
 * Without a leader, each host detects failures itself.
 *
 * <p>Thread-safe and non-blocking.
 */
@ProviderType
public interface Presence {
    /** The maximum size of a value in bytes. */
    int MAX_VALUE = 1024;

    /**
     * The key under which a host reports clones, meaning machines that use another host's key. Each line contains the
     * host id and the clone's address, separated by a space.
     */
    String COPIES = "copies";

    /**
     * Publishes a value about this host, replacing the previous value for the key.
     *
     * @param key the key, such as {@code content}
     * @param value at most {@link #MAX_VALUE} bytes; an empty array removes the key
     */
    void publish(String key, byte[] value);

    /**
     * Like {@link #publish}, but for a value that changes frequently, such as a percentage. The value is batched with
     * the progress of other hosts, and arrives up to a second later.
     *
     * @since 1.4
     */
    default void publishProgress(String key, byte[] value) {
        publish(key, value);
    }

    /** Returns the latest report from every host, including this one. */
    Map<HostId, PresenceReport> reports();

    /**
     * Returns whether, according to other hosts, this host has been replaced by another machine with the same key. This
     * happens when a disk is cloned.
     *
     * @since 1.3
     */
    default boolean isReplaced() {
        return false;
    }

    /**
     * Marks this agent as a clone. The agent stays isolated until shutdown, and other hosts learn its address. Only the
     * group module calls this.
     *
     * @since 1.3
     */
    default void withdraw() {}

    /**
     * Sets the hosts to connect to and the hosts whose reports are authoritative. Only the group module calls this.
     *
     * @param dial the hosts with which to keep a presence channel open. A follower connects to its leader, and a leader
     *     connects to the other leaders and to any member that has gone silent. Without a leader, a host connects to
     *     all members
     * @param leaders the group's voters, excluding this host. Only they may report on other hosts; any other peer may
     *     report only on itself
     * @param detector whether this host detects unreachable hosts and forwards merged changes, as a leader does
     */
    void configurePeers(Set<HostId> dial, Set<HostId> leaders, boolean detector);

    /** Registers a change listener, which must not block. It is called at most once every 100 ms. */
    Subscription watch(Runnable changed);
}
