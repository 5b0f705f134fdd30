package org.bowline.pairing.state;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.group.GroupReport;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;

/**
 * The group that each host says it belongs to. Hosts can be in different groups after a takeover.
 *
 * @param reports a snapshot of each host's latest presence report
 */
public record GroupsInPresence(Map<HostId, PresenceReport> reports) {

    /** Returns the group in a presence report, or empty if the host has not reported one. */
    public static Optional<GroupReport> of(PresenceReport report) {
        return report.text(GroupReport.KEY).flatMap(text -> Json.parse(text, GroupReport.class));
    }

    public Optional<GroupReport> of(HostId host) {
        return reportOf(host).flatMap(GroupsInPresence::of);
    }

    /** Whether the host is reachable and reports being in the given group. */
    public boolean follows(HostId host, String group) {
        return reachable(host)
                && of(host).filter(reportedGroup -> reportedGroup.id().equals(group))
                        .isPresent();
    }

    /**
     * Like {@link #follows}, but ignores a report from the agent with the given boot id. Its own report can still be
     * present for some seconds if a host leaves and links again.
     */
    public boolean followsOnAnotherMachine(HostId host, String group, String bootId) {
        return follows(host, group)
                && reportOf(host)
                        .filter(report -> !report.bootId().startsWith(bootId))
                        .isPresent();
    }

    /** Whether the host is reachable and does not report being in a different group. */
    boolean isReachableIn(HostId host, String group) {
        return reachable(host)
                && of(host).filter(reportedGroup -> !reportedGroup.id().equals(group))
                        .isEmpty();
    }

    public boolean reachable(HostId host) {
        return reportOf(host).filter(PresenceReport::reachable).isPresent();
    }

    /** Whether this host has detected a second machine using the given host's key at the given address. */
    public boolean isCopy(HostId host, HostId self, String address) {
        return reportOf(self).flatMap(own -> own.text(Presence.COPIES)).stream()
                .flatMap(String::lines)
                .anyMatch((host + " " + address)::equals);
    }

    private Optional<PresenceReport> reportOf(HostId host) {
        return Optional.ofNullable(reports.get(host));
    }
}
