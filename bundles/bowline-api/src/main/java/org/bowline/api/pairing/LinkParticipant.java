package org.bowline.api.pairing;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Lets a module transfer its data from a joining host to the group. Register it as a service; the pairing module
 * discovers it through the whiteboard pattern, and sends the offer as part of the authenticated exchange.
 */
@ConsumerType
public interface LinkParticipant {
    /** Returns the module name, which must be the same on both hosts. */
    String module();

    /**
     * Called on the leader to describe what the group already has, so that the joining host can leave that data out of
     * its offer. The result is sent only to a host that has presented a valid token. Must not call other hosts.
     *
     * @return at most 1 MiB, in a format that the module defines
     */
    default byte[] inventory() {
        return new byte[0];
    }

    /**
     * Called on the joining host to describe the data that it contributes to the group. Must not call other hosts.
     *
     * @param inventory the leader's {@link #inventory}, which is untrusted; empty if the leader sent none
     * @return at most 1 MiB, in a format that the module defines; empty if the host contributes nothing
     */
    default byte[] offer(byte[] inventory) throws IOException {
        return new byte[0];
    }

    /** Called on the joining host. Returns human-readable lines that describe what the host would add to the group. */
    List<String> contributions();

    /**
     * Called on the joining host. Returns human-readable lines that describe which local data would be overridden by
     * the group's data.
     */
    default List<String> overridden() {
        return List.of();
    }

    /**
     * Called on the leader to merge an offer into the group, after the host is admitted but before it is notified.
     *
     * @throws IOException if the offer cannot be merged; the link then fails and the host is removed from the group
     */
    void accept(HostId host, byte[] offer, Actor actor) throws IOException;

    /**
     * Called on a host that has just left its group, to add the data that it keeps to its new, empty group. The unlink
     * completes when this method returns. Must not call other hosts.
     *
     * <p>The call is not repeated after a failure or a crash, so the module must also reconcile in the background.
     *
     * @throws IOException if the data cannot be added; the host stays unlinked
     */
    default void onUnlink() throws IOException {}

    /**
     * Returns one sentence for each thing that the group would lose if the host were unlinked. Must not block.
     *
     * @since 3.1
     */
    default List<String> unlinkWarnings(HostId host) {
        return List.of();
    }
}
