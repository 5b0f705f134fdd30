package org.bowline.pairing.state;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;

/**
 * Which group each host says that it is in: after a takeover some may be in another one.
 *
 * @param heard what every host said last, at one moment
 */
public record GroupsInPresence(Map<HostId, PresenceReport> heard) {
    /** What the group says under this key in presence. */
    public static final String KEY = "group";

    /** A host has this key in presence while it waits to rejoin after a restore, or after its Raft log was damaged. */
    public static final String RESTORED = "restored";

    /** One host's group, its generation, and how far it holds what was decided there. */
    public record HeardGroup(String id, long generation, long revision) {}

    /** Where that host is; empty if it has not said so. */
    public static Optional<HeardGroup> of(PresenceReport said) {
        return said.text(KEY)
                .flatMap(text -> Json.parse(text, HeardGroup.class))
                .filter(group -> group.id() != null);
    }

    public Optional<HeardGroup> of(HostId host) {
        return said(host).flatMap(GroupsInPresence::of);
    }

    /** Whether that host was heard of lately, and said that it is in that group. */
    public boolean follows(HostId host, String group) {
        return reachable(host)
                && of(host).filter(heardGroup -> heardGroup.id().equals(group)).isPresent();
    }

    /** Whether that host answers as one of that group; one that is in another group does not. */
    boolean answers(HostId host, String group) {
        return reachable(host)
                && of(host).filter(heardGroup -> !heardGroup.id().equals(group)).isEmpty();
    }

    public boolean reachable(HostId host) {
        return said(host).filter(PresenceReport::reachable).isPresent();
    }

    /** Whether a machine at that address has the host's key beside it, by what this host says. */
    public boolean isCopy(HostId host, HostId self, String address) {
        return said(self).flatMap(own -> own.text(Presence.COPIES)).stream()
                .flatMap(String::lines)
                .anyMatch((host + " " + address)::equals);
    }

    private Optional<PresenceReport> said(HostId host) {
        return Optional.ofNullable(heard.get(host));
    }
}
