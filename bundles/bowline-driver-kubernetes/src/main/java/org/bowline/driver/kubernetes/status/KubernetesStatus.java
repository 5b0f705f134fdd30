package org.bowline.driver.kubernetes.status;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.spi.monitoring.SharedCause;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster according to the nodes' reports and one node's cache of the Kubernetes objects.
 *
 * @param problems what is wrong, with the root cause first; empty if the cluster is healthy
 * @param api the URL of the Kubernetes API; empty if no control-plane node could be asked
 * @param virtualIp empty if the cluster has none
 * @param virtualIpHolder the name of the host that holds the virtual IP; empty if no reachable host does
 * @param workloads all Deployments, StatefulSets and DaemonSets; empty if the API is unavailable
 * @param quorumLost whether etcd has lost its quorum because too few members are running, so that a recovery may be
 *     needed
 * @param ageSeconds how long ago the cache was last known to be current; null if there is none. With a stale or missing
 *     cache, the health is {@code down}
 */
public record KubernetesStatus(
        ClusterHealth.State health,
        List<Reason> problems,
        String api,
        String virtualIp,
        String virtualIpHolder,
        List<Node> nodes,
        List<Workload> workloads,
        boolean quorumLost,
        @Nullable Long ageSeconds) {

    /** Returns the health with its root cause. If that is a lost host, the other lost hosts follow it. */
    public ClusterHealth summary() {
        long lostHosts =
                problems.stream().takeWhile(SharedCause.LOST_HOST::explains).count();
        List<String> causes = problems.stream()
                .limit(Math.max(1, lostHosts))
                .map(Reason::detail)
                .toList();
        return new ClusterHealth(health, String.join("; ", causes));
    }

    /**
     * A node.
     *
     * @param hostName the current name of the host
     * @param name the name of the node in Kubernetes
     * @param condition {@code Ready}, {@code NotReady}, or {@code Unknown} if the information is missing or stale
     * @param version the version that the kubelet last reported; empty if it is unknown
     * @param etcd the state of the node's etcd member; always unknown for a worker
     */
    public record Node(
            HostId host,
            String hostName,
            String name,
            NodeRole role,
            String condition,
            boolean cordoned,
            String version,
            String podSubnet,
            EtcdState etcd,
            List<Component> components,
            List<Check> checks) {}

    /** The last result of one of a node's network checks. */
    public record Check(CheckReport.Check name, CheckReport.State state) {
        /** Returns all checks of a report, in their order. */
        public static List<Check> listOf(CheckReport report) {
            return Stream.of(CheckReport.Check.values())
                    .map(check -> new Check(check, report.state(check)))
                    .toList();
        }
    }

    /** @param name the program name, which is also the name of its log */
    public record Component(String name, ComponentState state) {}

    /** @param name {@code namespace/name} */
    public record Workload(String kind, String name, int ready, int desired) {}
}
