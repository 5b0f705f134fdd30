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
 * The agent services that this module depends on.
 *
 * @param clock the wall clock, used for display and to expire a token early if the clock jumps forward
 * @param nanos the monotonic clock, used for all timeouts
 * @param online whether the machine currently has an address that other hosts could reach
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
    /** Returns the group that each host last reported. */
    public GroupsInPresence groups() {
        return new GroupsInPresence(presence.reports());
    }

    public HostId self() {
        return identity.id();
    }

    /** Returns this host's name. */
    public String name() {
        return host.facts().name();
    }

    public byte[] ownKey() {
        return identity.certificate().getPublicKey().getEncoded();
    }

    /** @throws RefusedException {@code HOST_UNKNOWN} if the host is not a member */
    public Member member(HostId id) throws RefusedException {
        return group.view()
                .member(id)
                .orElseThrow(() -> new RefusedException(Refusal.HOST_UNKNOWN, id + " is not a member of this group"));
    }

    /** Returns the actor that represents another host in the audit log. */
    public static Actor actor(HostId host) {
        return new Actor(host.value(), "system");
    }
}
