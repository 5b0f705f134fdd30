package org.bowline.pairing.state;

import java.time.Clock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;

/**
 * What the classes of this module use of the agent.
 *
 * @param clock for display, and to end a token early when it jumps forward
 * @param nanos the monotonic clock by which everything is timed
 * @param online whether the machine has an address now that others may reach
 */
public record PairingServices(
        Identity identity,
        Host host,
        Group group,
        Peers peers,
        Presence presence,
        Audit audit,
        Clock clock,
        LongSupplier nanos,
        BooleanSupplier online) {
    /** In which group each host is, as it was heard last. */
    public GroupsInPresence groups() {
        return new GroupsInPresence(presence.heard());
    }

    public HostId self() {
        return identity.id();
    }

    /** What this host is called. */
    public String name() {
        return host.facts().name();
    }

    public byte[] ownKey() {
        return identity.certificate().getPublicKey().getEncoded();
    }

    /** @throws RefusedException {@code HOST_UNKNOWN} */
    public Member member(HostId id) throws RefusedException {
        return group.view()
                .member(id)
                .orElseThrow(() -> new RefusedException(Refusal.HOST_UNKNOWN, id + " is no member"));
    }

    /** Another host that does something here, for the log. */
    public static Actor actor(HostId host) {
        return new Actor(host.value(), "system");
    }
}
