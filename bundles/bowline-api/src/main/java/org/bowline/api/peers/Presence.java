package org.bowline.api.peers;

import java.util.Map;
import java.util.Set;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What each host of the group says of itself, small and soft: it is not logged, survives no restart, and a doubled or
 * missed message does no harm. The group says who is dialled. Leaders are the failure detectors: a host from which they
 * hear nothing for five seconds is unreachable until it has sent three heartbeats in a row again, one a second. Without
 * a leader each host decides for itself.
 *
 * <p>Safe for use by any thread; no call waits.
 */
@ProviderType
public interface Presence {
    /** Bytes a value may have. */
    int MAX_VALUE = 1024;

    /**
     * Under this key a host says where machines run that have another host's key beside it, a line each: the host's id,
     * a blank, the address of the copy.
     */
    String COPIES = "copies";

    /**
     * Tells the group something about this host; replaces what was said under that key before.
     *
     * @param key such as {@code content}
     * @param value at most {@link #MAX_VALUE} bytes; empty takes the key away
     */
    void say(String key, byte[] value);

    /**
     * As {@link #say}, for a value that changes all the time, such as a percentage. It reaches other hosts up to a
     * second later, in one message with the progress of all others.
     *
     * @since 1.4
     */
    default void sayProgress(String key, byte[] value) {
        say(key, value);
    }

    /** What every host said last, this host included. */
    Map<HostId, PresenceReport> heard();

    /**
     * Whether another machine with this host's key has its place in the group, as others say: the disk of one was
     * copied to the other.
     *
     * @since 1.3
     */
    default boolean isReplaced() {
        return false;
    }

    /**
     * This start is that of a copy: until it ends it keeps to itself, and others learn where it is. Only the group
     * calls this.
     *
     * @since 1.3
     */
    default void withdraw() {}

    /**
     * Whom to hold a channel to from now on, and whom to believe; only the group calls this.
     *
     * @param dial hosts to hold a presence channel to: a follower's leader, a leader's fellow leaders and members that
     *     it does not hear, or everybody while there is no leader
     * @param leaders the group's voters other than this host: what they say of other hosts counts; anybody else's
     *     messages count for itself alone, dialled or not
     * @param detector whether this host decides who is unreachable and sends merged changes on: a leader does
     */
    void arrange(Set<HostId> dial, Set<HostId> leaders, boolean detector);

    /** Calls back after something changed, at most every 100 ms; the callback must not block. */
    Subscription watch(Runnable changed);
}
