package org.bowline.cluster.leader;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.cluster.host.ClusterHealthReport;
import org.bowline.cluster.host.RoleReport;
import org.bowline.cluster.host.SecretReport;

/** A snapshot of the status that each host reports. */
public record RoleReports(HostId self, Map<HostId, PresenceReport> reports) {
    /** Omits the hosts that are not members, because presence learns of an unlink later than the log. */
    public static RoleReports of(GroupView view, Presence presence) {
        Map<HostId, PresenceReport> reports = new HashMap<>(presence.reports());
        reports.keySet().retainAll(view.members().stream().map(Member::id).collect(Collectors.toSet()));
        return new RoleReports(view.self(), reports);
    }

    /** See {@link SecretReport#current}. */
    public Optional<SecretReport> keys(Cluster cluster, HostId host) {
        return SecretReport.current(reports.get(host), cluster);
    }

    /** Returns what a reachable node still has to do about its keys, or empty if it has finished. */
    public Optional<String> keyRotation(Cluster cluster, HostId host) {
        String unreported = cluster.rotation().running() ? "Waiting for the node to report on its keys" : "";
        String progress = keys(cluster, host).map(SecretReport::progress).orElse(unreported);
        return progress.isEmpty() ? Optional.empty() : Optional.of(progress);
    }

    public boolean reachable(HostId host) {
        PresenceReport report = reports.get(host);
        return host.equals(self) || (report != null && report.reachable());
    }

    public Optional<RoleReport> report(HostId host) {
        return RoleReport.of(reports.get(host));
    }

    /** Whether the host is reachable and reports that its role in the given cluster is still starting. */
    public boolean starts(HostId host, String cluster) {
        return reachable(host)
                && report(host)
                        .filter(report -> report.is(cluster, RoleState.State.STARTING))
                        .isPresent();
    }

    /** Returns the state of the node's current assignment, or empty if the node has not reported it yet. */
    public Optional<RoleState> role(Cluster cluster, Cluster.Node node) {
        return report(node.host())
                .filter(report -> report.isCurrent(cluster, node))
                .map(RoleReport::role);
    }

    /** Whether the node reports that its current assignment is running. */
    public boolean isUpToDate(Cluster cluster, Cluster.Node node) {
        return role(cluster, node)
                .filter(role -> role.state() == RoleState.State.RUNNING)
                .isPresent();
    }

    /** Whether the host reports that its role in the given cluster is running. */
    public boolean runs(HostId host, String cluster) {
        return report(host)
                .filter(report -> report.is(cluster, RoleState.State.RUNNING))
                .isPresent();
    }

    /** Returns the health according to this host, or else to the first reachable control-plane node that reports it. */
    public Optional<ClusterHealth> health(Cluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE && reachable(node.host()))
                .sorted(Comparator.comparing(node -> !node.host().equals(self)))
                .flatMap(node -> Stream.ofNullable(reports.get(node.host())))
                .flatMap(report -> ClusterHealthReport.read(report, cluster.id()).stream())
                .findFirst();
    }
}
