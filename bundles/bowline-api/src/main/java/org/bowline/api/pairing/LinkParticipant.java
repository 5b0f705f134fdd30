package org.bowline.api.pairing;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A module's part in a link: what it brings from the joining host, and how the leader takes it in. Pairing finds it by
 * whiteboard, and carries the offer inside the proven exchange.
 */
@ConsumerType
public interface LinkParticipant {
    /** The module's name; the same on both hosts. */
    String module();

    /**
     * On the leader: describes what the group already has, so that the joining host can leave it out of its offer. Sent
     * only to a host that has proven a token. Must not call other hosts.
     *
     * @return at most 1 MiB, in a format that the module defines
     */
    default byte[] inventory() {
        return new byte[0];
    }

    /**
     * On the joining host: what it brings. Must not call other hosts.
     *
     * @param inventory the leader's {@link #inventory}, untrusted; empty if the leader sent none
     * @return at most 1 MiB, in a format that the module defines; empty if the host brings nothing
     */
    default byte[] offer(byte[] inventory) throws IOException {
        return new byte[0];
    }

    /** On the joining host: what it brings, a line each, for people. */
    List<String> brings();

    /** On the joining host: what of its own gives way to the group's, a line each, for people. */
    default List<String> givesWay() {
        return List.of();
    }

    /**
     * On the leader, after the host was admitted and before it is told so: takes the offer into the group.
     *
     * @throws IOException if it cannot; the link then fails and the host is taken out again
     */
    void accept(HostId host, byte[] offer, Actor actor) throws IOException;
}
