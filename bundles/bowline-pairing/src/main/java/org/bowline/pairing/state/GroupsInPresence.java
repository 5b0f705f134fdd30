package org.bowline.pairing.state;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.group.GroupReport;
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

    /** Where that host is; empty if it has not said so. */
    public static Optional<GroupReport> of(PresenceReport said) {
        return said.text(GroupReport.KEY).flatMap(text -> Json.parse(text, GroupReport.class));
    }

    public Optional<GroupReport> of(HostId host) {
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
