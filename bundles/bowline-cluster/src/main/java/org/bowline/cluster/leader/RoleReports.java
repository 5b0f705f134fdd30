package org.bowline.cluster.leader;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.cluster.host.ClusterHealthReport;
import org.bowline.cluster.host.RoleReport;

/** A snapshot of the status that each host reports. */
public record RoleReports(HostId self, Map<HostId, PresenceReport> reports) {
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
