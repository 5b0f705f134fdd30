package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the hosts that are <em>lost</em>: their agents miss heartbeats, and their kernels do not respond either. A dead
 * or overloaded agent alone changes nothing. Thread-safe.
 */
final class LossDetector {
    /** Control-plane nodes send each other a heartbeat every second. A probe is cheap, so one may be merely late. */
    private static final Duration CONTROL_PLANE_OVERDUE = Duration.ofMillis(1500);

    /** A worker's heartbeats can arrive through another leader, which adds up to a second. */
    private static final Duration WORKER_OVERDUE = Duration.ofMillis(2500);

    /** See {@link HostProbe#silent}. */
    interface Probe {
        Set<String> silent(Collection<String> addresses) throws IOException;
    }

    private final NodeReports reports;
    private final Probe probe;
    private volatile List<Peer> lost = List.of();

    LossDetector(NodeReports reports, Probe probe) {
        this.reports = reports;
        this.probe = probe;
    }

    /** Returns the result of the last {@link #detect}. */
    List<Peer> lost() {
        return lost;
    }

    /** Probes the hosts whose heartbeats are overdue. A worker watches only the control-plane nodes. */
    void detect(NodeSpec spec) throws IOException {
        Map<HostId, PresenceReport> hosts = reports.presence().reports();
        List<Peer> watched = spec.isControlPlane() ? spec.nodes() : spec.controlPlane();
        List<Peer> suspects = watched.stream()
                .filter(node -> !node.equals(spec.self()) && Subnet.isAddress(node.address()))
                .filter(node -> isOverdue(spec, node, hosts.get(node.host())))
                .toList();
        Set<String> silent = probe.silent(suspects.stream().map(Peer::address).toList());
        update(suspects.stream().filter(node -> silent.contains(node.address())).toList());
    }

    /** Only leaders learn of every heartbeat, so a worker waits for their verdict. */
    private static boolean isOverdue(NodeSpec spec, Peer node, @Nullable PresenceReport report) {
        if (report == null || !report.reachable()) {
            return true;
        }
        Duration limit = node.role() == NodeRole.WORKER ? WORKER_OVERDUE : CONTROL_PLANE_OVERDUE;
        return spec.isControlPlane() && report.age().compareTo(limit) > 0;
    }

    void reset() {
        update(List.of());
    }

    private void update(List<Peer> nodes) {
        reports.setLost(nodes);
        lost = nodes;
    }
}
