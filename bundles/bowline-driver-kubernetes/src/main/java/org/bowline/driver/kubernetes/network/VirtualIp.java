package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the virtual IP on exactly one control-plane node. The election needs no quorum, so the Local UI stays reachable
 * while Kubernetes is down. The holder keeps the address until it is lost or leaves, even if its agent is dead. If a
 * partition leaves two holders, the preferred node keeps the address when they meet again. Not thread-safe.
 */
final class VirtualIp {
    private static final Logger LOG = LoggerFactory.getLogger(VirtualIp.class);

    /** Contains the address that this node has added, so that it can be removed after the parameter has changed. */
    private static final Path ADDED = NodePaths.CONFIG.resolve("virtual-ip");

    private static final int ANNOUNCEMENTS = 3; // one per round, because a broadcast may be lost

    private final NodeReports reports;
    private List<?> neighbours = List.of();
    private int announcementsLeft;
    private Optional<Peer> previousHolder = Optional.empty();

    VirtualIp(NodeReports reports) {
        this.reports = reports;
    }

    /** @param poolDevices the interface of each address of the pool that this host can serve */
    void update(NodeSpec spec, Lan lan, Map<String, String> poolDevices) throws IOException {
        Optional<String> desired = spec.config()
                .virtualIp()
                .filter(ip -> spec.isControlPlane() && lan.subnet().contains(ip));
        NodeReports.Snapshot nodes = reports.snapshot();
        VirtualIpElection election = VirtualIpElection.of(spec, nodes);
        if (!added().equals(desired) || election.mustRelease()) {
            release();
        }
        if (desired.isEmpty()) {
            return;
        }
        String address = desired.get();
        previousHolder = election.rivals().stream().findFirst().or(() -> previousHolder);
        boolean held = Lan.of(address).isPresent();
        if (!held
                && election.mayAcquire()
                && !HostProbe.silent(List.of(address)).isEmpty()) {
            previousHolder.filter(nodes::isReachable).ifPresent(node -> forwardOpenConnections(address, node, lan));
            previousHolder = Optional.empty();
            NodePaths.writeConfig(ADDED.getFileName().toString(), address);
            HostPrograms.run("ip", "address", "add", address + "/32", "dev", lan.device());
            forgetNeighbour(address);
            LOG.info("This host now holds the virtual IP {}", address);
            held = true;
            announcementsLeft = ANNOUNCEMENTS;
        }
        reports.publishVirtualIp(held ? address : "");
        if (PoolAddresses.hold(held ? poolDevices : Map.of())) {
            announcementsLeft = ANNOUNCEMENTS;
        }
        List<?> now = List.of(
                election.rivals(),
                spec.controlPlane().stream().filter(nodes::isReachable).toList());
        if (!now.equals(neighbours)) { // clients may have learned the address from another holder
            announcementsLeft = ANNOUNCEMENTS;
            neighbours = now;
        }
        if (held && announcementsLeft > 0) {
            announcementsLeft--;
            Set<String> devices = new TreeSet<>(poolDevices.values());
            devices.add(lan.device());
            for (String device : devices) {
                announce(device);
            }
        }
    }

    /** Keeps the connections alive that a holder had when it released the address, for as long as it is running. */
    private static void forwardOpenConnections(String address, Peer previous, Lan lan) {
        Map<String, String> values =
                Map.of("virtualIp", address, "previous", previous.address(), "device", lan.device());
        try {
            NodePaths.writeConfig("handover.nft", Templates.render("handover.nft", values));
            HostPrograms.run("nft", "-f", NodePaths.CONFIG.resolve("handover.nft"));
        } catch (IOException e) { // for example, the kernel lacks nft_dup_ipv4
            LOG.warn("The open connections to the virtual IP will be reset: {}", e.getMessage());
        }
    }

    /**
     * Sends a gratuitous ARP request without needing arping. With {@code arp_notify}, the kernel sends one for each
     * address whenever the interface's broadcast address is set, even to the value that it already has.
     */
    private static void announce(String device) throws IOException {
        Path notify = Path.of("/proc/sys/net/ipv4/conf", device, "arp_notify");
        String before = Files.readAllLines(notify).get(0);
        Files.writeString(notify, "1");
        try {
            HostPrograms.run("ip", "link", "set", "dev", device, "broadcast", "ff:ff:ff:ff:ff:ff");
        } finally {
            Files.writeString(notify, before);
        }
    }

    /** The holder uses the ARP entry for its own address to detect a conflict. */
    private static void forgetNeighbour(String address) throws IOException {
        HostPrograms.run("ip", "neighbour", "flush", "to", address);
    }

    private static Optional<String> added() throws IOException {
        return Files.exists(ADDED) ? Optional.of(Files.readString(ADDED)) : Optional.empty();
    }

    /** Removes the virtual IP and the pool from this host, if it has them. */
    void release() throws IOException {
        PoolAddresses.hold(Map.of());
        Optional<String> address = added();
        Optional<Lan> lan = address.isEmpty() ? Optional.empty() : Lan.of(address.get());
        if (lan.isPresent()) {
            HostPrograms.run(
                    "ip",
                    "address",
                    "delete",
                    address.get() + "/32",
                    "dev",
                    lan.get().device());
            forgetNeighbour(address.get());
            LOG.info("This host has released the virtual IP {}", address.get());
        }
        if (address.isPresent()) {
            Files.delete(ADDED);
            reports.publishVirtualIp("");
        }
    }
}
