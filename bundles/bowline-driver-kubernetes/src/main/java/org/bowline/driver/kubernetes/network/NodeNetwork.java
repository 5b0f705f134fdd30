package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Endpoint;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;

/** Keeps this node's network in line with the hosts that are not {@linkplain LossDetector lost}. Thread-safe. */
public final class NodeNetwork {
    private final NodeReports reports;
    private final Supplier<List<Endpoint>> transports;
    private final NetworkModules modules;
    private final PodNetwork pods;
    private final VirtualIp virtualIp;
    private final LossDetector losses;
    private volatile boolean mayUseOtherApi;

    /** @param transports returns the endpoints of all linked hosts, without blocking */
    public NodeNetwork(
            NodePaths paths, NodeReports reports, NetworkModules modules, Supplier<List<Endpoint>> transports) {
        this.modules = modules;
        this.transports = transports;
        this.pods = new PodNetwork(paths);
        this.reports = reports;
        this.virtualIp = new VirtualIp(reports);
        this.losses = new LossDetector(reports, HostProbe::silent);
    }

    public NetworkModules modules() {
        return modules;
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
        NodeReports.Snapshot nodes = reports.snapshot();
        List<Peer> servers = Stream.of(nodes.running(spec, "kube-apiserver"), alive, spec.controlPlane())
                .filter(candidates -> !candidates.isEmpty())
                .findFirst()
                .orElseThrow(() -> new NotReadyException("No control-plane node has an IPv4 address"));
        List<Peer> forKubelet = spec.isControlPlane() ? kubeletServers(spec, nodes) : servers;
        ApiServers apiServers = new ApiServers(addresses(servers), addresses(forKubelet), addresses(lost));
        Map<String, String> poolDevices = Lan.devicesFor(spec.config().addressPool());
        pods.update(spec, lan, apiServers, transports.get(), poolDevices);
        virtualIp.update(spec, lan, poolDevices);
        return lan;
    }

    /** Returns the detours that were applied last, even by an earlier agent. */
    public synchronized List<Detour> detours() throws IOException {
        return pods.detours();
    }

    /** Replaces the detours. They stay in place while the agent is down. Blocks briefly if they have changed. */
    public synchronized void updateDetours(List<Detour> detours, Lan lan) throws IOException {
        pods.updateDetours(detours, lan);
    }

    /** Sets whether the kubelet of this control-plane node may use other API servers. At first it may not. */
    public void allowOtherApi(boolean allowed) {
        mayUseOtherApi = allowed;
    }

    /**
     * Returns the API servers for the kubelet of a control-plane node: its own, or else those of the same etcd. Two
     * nodes that have each recovered on their own have different ones.
     */
    public List<Peer> kubeletServers(NodeSpec spec, NodeReports.Snapshot nodes) {
        List<Peer> working = nodes.running(spec, "kube-apiserver").stream()
                .filter(node -> nodes.recoveryOf(node).equals(nodes.recoveryOf(spec.self())))
                .toList();
        return mayUseOtherApi && !working.isEmpty() && !working.contains(spec.self()) ? working : List.of(spec.self());
    }

    private static List<String> addresses(List<Peer> nodes) {
        return nodes.stream().map(Peer::address).toList();
    }

    /** Removes everything that {@link #update} has added. */
    public synchronized void remove() throws IOException {
        losses.reset();
        virtualIp.release();
        pods.remove();
        modules.removePlugins();
    }

    /** Lets another node take the virtual IP. */
    public synchronized void releaseVirtualIp() throws IOException {
        virtualIp.release();
    }
}
