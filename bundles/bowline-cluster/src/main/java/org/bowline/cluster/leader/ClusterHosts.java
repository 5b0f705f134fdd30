package org.bowline.cluster.leader;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.cluster.host.RoleReport;

/** What the hosts say of themselves, as of one moment. */
public record ClusterHosts(HostId self, Map<HostId, PresenceReport> heard) {
    public boolean reachable(HostId host) {
        PresenceReport said = heard.get(host);
        return host.equals(self) || said != null && said.reachable();
    }

    public Optional<RoleReport> report(HostId host) {
        return RoleReport.of(heard.get(host));
    }

    /** Whether that host can be reached, and says that its role in that cluster still starts. */
    public boolean starts(HostId host, String cluster) {
        return reachable(host)
                && report(host)
                        .filter(report -> report.is(cluster, RoleState.State.STARTING))
                        .isPresent();
    }

    /** How that node is with what it is to run now; empty if it has not said so yet. */
    public Optional<RoleState> role(Cluster cluster, Cluster.Node node) {
        return report(node.host())
                .filter(report -> report.isCurrent(cluster, node))
                .map(RoleReport::role);
    }

    /** Whether that node says that it runs what it is to run now. */
    public boolean runsAsWanted(Cluster cluster, Cluster.Node node) {
        return role(cluster, node)
                .filter(role -> role.state() == RoleState.State.RUNNING)
                .isPresent();
    }

    /** Whether that host says that its role in that cluster runs. */
    public boolean runs(HostId host, String cluster) {
        return report(host)
                .filter(report -> report.is(cluster, RoleState.State.RUNNING))
                .isPresent();
    }
}
