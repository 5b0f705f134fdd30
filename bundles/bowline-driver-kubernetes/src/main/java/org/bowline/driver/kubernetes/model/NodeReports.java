package org.bowline.driver.kubernetes.model;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;

/**
 * The state that nodes publish in presence. Reports of unreachable and lost hosts are ignored. Thread-safe and
 * non-blocking.
 */
public final class NodeReports {
    private static final String KEY = "kubernetes";
    private static final String VIRTUAL_IP = "virtual-ip";
    private static final String EPOCH = "kubernetes-epoch";
    private static final String RECOVERY = "kubernetes-recovery";
    private static final String CHECKS = "kubernetes-checks";
    private static final String FLAGS = "kubernetes-flags";
    private static final String KEYS = "kubernetes-keys";
    private static final int MAX_PROBLEM = 200; // characters

    private final Presence presence;
    private volatile Set<HostId> lost = Set.of();

    public NodeReports(Presence presence) {
        this.presence = presence;
    }

    public Presence presence() {
        return presence;
    }

    /** Sets the hosts that are lost, which is known a few seconds before presence reports them as unreachable. */
    public void setLost(List<Peer> nodes) {
        lost = nodes.stream().map(Peer::host).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The state of one node.
     *
     * @param components the state of each daemon, by program name
     * @param etcd the state of the node's etcd member
     * @param leaseRenewed whether the kubelet's lease is current, so that the node's conditions can be trusted
     * @param problem why the node is not fully working, shortened to fit in presence; empty if it is
     */
    public record Report(Map<String, ComponentState> components, EtcdState etcd, boolean leaseRenewed, String problem) {
        public static final Report NONE = new Report(Map.of(), EtcdState.UNKNOWN, false, "");

        public Report {
            components = Map.copyOf(components);
            Objects.requireNonNull(etcd);
            problem = problem.isEmpty() ? "" : DisplayName.sanitise(problem, MAX_PROBLEM);
        }

        public boolean runs(String component) {
            return components.get(component) == ComponentState.RUNNING;
        }

        /** Returns whether the node's API server is running and its etcd member has a quorum. */
        public boolean servesApi() {
            return runs("kube-apiserver") && etcd.hasQuorum();
        }
    }

    /** Publishes this node's state. */
    public void publish(Report report) {
        presence.publish(KEY, Json.bytes(report));
    }

    public void publish(FlagReport flags) {
        presence.publish(FLAGS, Json.bytes(flags));
    }

    public void publish(KeyReport keys) {
        presence.publish(KEYS, Json.bytes(keys));
    }

    public void publish(CheckReport checks) {
        presence.publish(CHECKS, Json.bytes(checks));
    }

    /** Publishes the epoch of the latest recovery that this node has carried out or is due to carry out, or 0. */
    public void publishRecovery(long epoch) {
        presence.publish(RECOVERY, Json.bytes(epoch));
    }

    /** Withdraws this node's state and its recovery. */
    public void withdraw() {
        presence.publish(KEY, new byte[0]);
        presence.publish(RECOVERY, new byte[0]);
        presence.publish(FLAGS, new byte[0]);
        presence.publish(KEYS, new byte[0]);
    }

    /** Publishes the virtual IP that this node holds, or an empty string. */
    public void publishVirtualIp(String address) {
        presence.publish(VIRTUAL_IP, address.getBytes(StandardCharsets.US_ASCII));
    }

    /** Publishes the epoch of the latest recovery after which this node's API server has responded. */
    public void publishEpoch(long epoch) {
        presence.publish(EPOCH, Long.toString(epoch).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the difference between a host's clock and its leader's, if the host has reported it. */
    public Optional<ClockDifference> clockOf(Peer node) {
        return Optional.ofNullable(presence.reports().get(node.host())).flatMap(ClockDifference::of);
    }

    /** Returns the current reports. This copies the presence table, so use one snapshot for related lookups. */
    public Snapshot snapshot() {
        Map<HostId, PresenceReport> hosts = new HashMap<>(presence.reports());
        hosts.keySet().removeAll(lost);
        return new Snapshot(hosts);
    }

    /** The reports of all hosts at one moment. */
    public record Snapshot(Map<HostId, PresenceReport> hosts) {
        public Report of(Peer node) {
            return read(node, KEY, Report.class).orElse(Report.NONE);
        }

        /** Returns how far a node is with the given flags, or empty if it has not reported on them. */
        public Optional<FlagReport> flagsOf(Peer node, ComponentFlags desired) {
            return read(node, FLAGS, FlagReport.class).filter(report -> report.fingerprint() == desired.fingerprint());
        }

        /** Returns whether a node still reports on other flags than the given ones. */
        public boolean reportsOtherFlags(Peer node, ComponentFlags desired) {
            return read(node, FLAGS, FlagReport.class)
                    .filter(report -> report.fingerprint() != desired.fingerprint())
                    .isPresent();
        }

        public KeyReport keysOf(Peer node) {
            return read(node, KEYS, KeyReport.class).orElse(KeyReport.NONE);
        }

        public CheckReport checksOf(Peer node) {
            return read(node, CHECKS, CheckReport.class).orElse(CheckReport.NONE);
        }

        /** Returns what the node has passed to {@link #publishRecovery}, or empty if that is unknown. */
        public Optional<Long> recoveryOf(Peer node) {
            return read(node, RECOVERY, Long.class);
        }

        public boolean isReachable(Peer node) {
            return isReachable(node.host());
        }

        public boolean isReachable(HostId host) {
            return reachable(host).isPresent();
        }

        /** Returns the control-plane nodes that report that they hold the virtual IP, in order of preference. */
        public List<Peer> virtualIpHolders(NodeSpec spec) {
            return spec.controlPlane().stream()
                    .filter(node -> spec.config().virtualIp().isPresent()
                            && reachable(node.host())
                                    .flatMap(report -> report.text(VIRTUAL_IP))
                                    .equals(spec.config().virtualIp()))
                    .toList();
        }

        /** Returns the control-plane nodes on which a daemon is running, in order of preference. */
        public List<Peer> running(NodeSpec spec, String component) {
            return spec.controlPlane().stream()
                    .filter(node -> of(node).runs(component))
                    .toList();
        }

        /** Returns whether the API server of a reachable control-plane node has responded after that recovery. */
        public boolean hasServed(NodeSpec spec, long epoch) {
            return spec.controlPlane().stream()
                    .flatMap(node -> reachable(node.host()).flatMap(report -> report.text(EPOCH)).stream())
                    .anyMatch(Long.toString(epoch)::equals);
        }

        private <T> Optional<T> read(Peer node, String key, Class<T> type) {
            return reachable(node.host()).flatMap(report -> report.text(key)).flatMap(json -> Json.parse(json, type));
        }

        private Optional<PresenceReport> reachable(HostId host) {
            return Optional.ofNullable(hosts.get(host)).filter(PresenceReport::reachable);
        }
    }
}
