package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.model.Subnet;

/** Keeps this node's network in line with the hosts that are not {@linkplain LossDetector lost}. Thread-safe. */
public final class NodeNetwork {
    private final NodeReports reports;
    private final PodNetwork pods = new PodNetwork();
    private final VirtualIp virtualIp;
    private final LossDetector losses;

    public NodeNetwork(NodeReports reports) {
        this.reports = reports;
        this.virtualIp = new VirtualIp(reports);
        this.losses = new LossDetector(reports, HostProbe::silent);
    }

    /** Returns the lost nodes. A worker watches only the control-plane nodes. Does not block. */
    public List<Peer> lost() {
        return losses.lost();
    }

    /** Probes the hosts whose heartbeats are overdue, which blocks for up to a second. */
    public void detectLostHosts(NodeSpec spec) throws IOException {
        losses.detect(spec);
    }

    /**
     * Updates the routes, the rules and the virtual IP. Blocks for up to a few seconds. The reconcile thread calls this
     * because no daemon may start without the network. The network thread calls it too, because a failover must not
     * wait while programs are unpacked or daemons are stopped.
     *
     * @throws NotReadyException if no interface has the node's address
     */
    public synchronized Lan update(NodeSpec spec) throws IOException {
        String address = spec.self().address();
        Lan lan = Lan.of(address)
                .orElseThrow(() -> new NotReadyException("No network interface has the node's address " + address));
        List<Peer> lost = lost();
        List<Peer> alive = spec.controlPlane().stream()
                .filter(node -> !lost.contains(node))
                .toList();
        List<Peer> servers = Stream.of(reports.snapshot().running(spec, "kube-apiserver"), alive, spec.controlPlane())
                .filter(nodes -> !nodes.isEmpty())
                .findFirst()
                .orElseThrow(() -> new NotReadyException("No control-plane node has an IPv4 address"));
        pods.update(
                spec,
                lan,
                servers.stream().map(Peer::address).toList(),
                lost.stream().map(Peer::address).collect(Collectors.toSet()));
        virtualIp.update(spec, lan);
        return lan;
    }

    /** Removes everything that {@link #update} has added. */
    public synchronized void remove() throws IOException {
        losses.reset();
        virtualIp.release();
        pods.remove();
    }

    /** Lets another node take the virtual IP. */
    public synchronized void releaseVirtualIp() throws IOException {
        virtualIp.release();
    }
}
