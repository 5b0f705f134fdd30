package org.bowline.driver.kubernetes.status;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.FlagReport;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.kubernetes.client.api.BowlineLabels;
import org.bowline.kubernetes.client.api.CacheOverflow;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link KubernetesStatus}. It looks for problems from the hosts up to the workloads, so the root cause is
 * first.
 */
public final class StatusRules {

    private final ClusterHosts hosts;
    private final NodeSpec spec;
    private final NodeReports.Snapshot reports;
    private final Optional<ClusterState> objects; // empty unless they are current
    private final Map<String, HostId> claimHosts;

    private StatusRules(ClusterHosts hosts, Optional<ClusterState> objects, Map<String, HostId> claimHosts) {
        this.hosts = hosts;
        this.objects = objects;
        spec = hosts.spec();
        reports = hosts.reports();
        this.claimHosts = claimHosts;
    }

    /**
     * Returns the status. Stale objects only name the data on a lost host, so nothing appears healthy because of them.
     *
     * @param cache this node's cached objects; empty if it has none
     * @param overflow the limit of the cache that the objects exceed, if any
     * @param modules those that are running on this node
     */
    public static KubernetesStatus evaluate(
            ClusterHosts hosts,
            Optional<ClusterState> cache,
            Optional<CacheOverflow> overflow,
            List<NetworkModule> modules) {
        Optional<Reason> apiProblem = whyUnavailable(hosts, cache, overflow);
        Long age = cache.map(state -> state.age().toSeconds()).orElse(null);
        Map<String, HostId> claimHosts = cache.map(StatusRules::claimHosts).orElse(Map.of());
        return new StatusRules(hosts, apiProblem.isEmpty() ? cache : Optional.empty(), claimHosts)
                .status(apiProblem, age, modules);
    }

    /** Returns the host to which the volume of each claim ties its pods, sorted by claim. */
    private static Map<String, HostId> claimHosts(ClusterState state) {
        Map<String, HostId> hosts = new TreeMap<>();
        for (PersistentVolumeClaim claim : state.claims().all()) {
            String name = claim.getMetadata().getNamespace() + "/"
                    + claim.getMetadata().getName();
            Optional.ofNullable(claim.getSpec().getVolumeName())
                    .flatMap(state.volumes()::get)
                    .flatMap(StatusRules::requiredHost)
                    .ifPresent(host -> hosts.put(name, host));
        }
        return hosts;
    }

    private static Optional<HostId> requiredHost(PersistentVolume volume) {
        return Stream.ofNullable(volume.getSpec().getNodeAffinity())
                .flatMap(affinity -> affinity.getRequired().getNodeSelectorTerms().stream())
                .flatMap(term -> term.getMatchExpressions().stream())
                .filter(rule -> rule.getKey().equals(BowlineLabels.HOST)
                        && rule.getOperator().equals("In"))
                .flatMap(rule -> rule.getValues().stream())
                .filter(HostId::isId)
                .map(HostId::new)
                .findFirst();
    }

    /** Explains why a node has no cached objects. */
    public static Reason whyNotCached(Peer node, Optional<CacheOverflow> overflow) {
        if (overflow.isEmpty()) {
            return new Reason(KubernetesRefusals.UNAVAILABLE, node.name() + " has not read the cluster's objects yet");
        }
        return new Reason(
                KubernetesRefusals.CACHE_FULL,
                "The cluster's objects exceed the size limit of the cache on " + node.name() + ": "
                        + overflow.get().cause());
    }

    private static Optional<Reason> whyUnavailable(
            ClusterHosts hosts, Optional<ClusterState> cache, Optional<CacheOverflow> overflow) {
        Peer self = hosts.spec().self();
        if (!hosts.reports().of(self).servesApi()) {
            return Optional.of(apiUnavailable(self.name() + " has no working API server"));
        }
        if (cache.isEmpty()) {
            Reason cause = whyNotCached(self, overflow);
            return Optional.of(overflow.isPresent() ? cause : apiUnavailable(cause.detail()));
        }
        return cache.filter(ClusterState::isStale)
                .map(stale -> apiUnavailable(self.name() + " no longer receives updates from its API server"));
    }

    private static Reason apiUnavailable(String cause) {
        return new Reason("The Kubernetes API is unavailable, so the state of the workloads is unknown: " + cause, "");
    }

    private KubernetesStatus status(
            Optional<Reason> apiProblem, @Nullable Long ageSeconds, List<NetworkModule> modules) {
        Optional<String> holder =
                reports.virtualIpHolders(spec).stream().findFirst().map(hosts::hostName);
        List<String> lost = hosts.lost().stream().map(Peer::name).toList();
        List<KubernetesStatus.Workload> workloads =
                objects.map(state -> WorkloadRules.list(state, lost)).orElse(List.of());

        Set<Reason> problems = new LinkedHashSet<>();
        apiProblem.ifPresent(outage -> problems.addAll(apiCauses()));
        problems.addAll(hostProblems());
        apiProblem.ifPresent(problems::add);
        problems.addAll(networkProblems());
        objects.ifPresent(state -> {
            problems.addAll(detachedClaims());
            problems.addAll(NetworkRules.problems(hosts, state, modules));
            problems.addAll(WorkloadRules.problems(state, lost, Instant.now()));
        });

        ClusterHealth.State ifAvailable =
                problems.isEmpty() ? ClusterHealth.State.HEALTHY : ClusterHealth.State.DEGRADED;
        return new KubernetesStatus(
                apiProblem.isPresent() ? ClusterHealth.State.DOWN : ifAvailable,
                List.copyOf(problems),
                spec.isControlPlane() ? spec.publicApi() : "",
                spec.config().virtualIp().orElse(""),
                holder.orElse(""),
                spec.nodes().stream().map(this::describe).toList(),
                workloads,
                hosts.quorumLost(),
                ageSeconds);
    }

    /**
     * Returns the site's problem according to the nodes' reports alone, which are the same on all hosts. The
     * applications module reports the workloads.
     */
    public static Optional<SiteCheck.Finding> siteProblem(ClusterHosts hosts) {
        StatusRules rules = new StatusRules(hosts, Optional.empty(), Map.of());
        List<Peer> nodes = hosts.spec().controlPlane();
        boolean noApi =
                nodes.stream().noneMatch(node -> hosts.reports().of(node).servesApi());
        List<Reason> outages = new ArrayList<>(rules.networkProblems());
        if (noApi) {
            outages.addAll(0, rules.apiCauses());
            outages.add(apiUnavailable("no node has a working API server"));
        }
        if (!outages.isEmpty()) {
            return Optional.of(new SiteCheck.Finding(
                    "kubernetes", noApi ? withApiOutage(outages.get(0)) : outages.get(0), "/cluster", true));
        }
        boolean refusesChanges =
                nodes.stream().anyMatch(node -> hosts.reports().of(node).etcd() == EtcdState.ALARM);
        return rules.hostProblems().stream()
                .findFirst()
                .map(first -> new SiteCheck.Finding("kubernetes", first, "/cluster", false, refusesChanges));
    }

    /** A lost host is usually harmless, so its consequence comes first. */
    private static Reason withApiOutage(Reason cause) {
        return SharedCause.LOST_HOST.explains(cause)
                ? SharedCause.LOST_HOST.reason("The Kubernetes API is unavailable. " + cause.detail(), cause.fix())
                : cause;
    }

    /** A node whose own pods fail comes first, because the others cannot reach them either. */
    private List<Reason> networkProblems() {
        List<Reason> problems = new ArrayList<>();
        spec.nodes().stream()
                .map(reports::checksOf)
                .sorted(Comparator.comparing(checks -> !checks.ownFault()))
                .forEach(checks -> checks.failure().ifPresent(problems::add));
        missingHolder(hosts).ifPresent(problems::add);
        return problems.stream().distinct().toList(); // all nodes report the same problem of a Service
    }

    /** Returns the problems that can stop the API. A lost host is one of them only if it took the quorum with it. */
    private List<Reason> apiCauses() {
        List<Peer> reachable =
                spec.controlPlane().stream().filter(reports::isReachable).toList();
        boolean hasMajority = 2 * reachable.size() > spec.controlPlane().size();
        return hostProblems(hasMajority && !hosts.quorumLost() ? reachable : spec.controlPlane());
    }

    private List<Reason> hostProblems() {
        return hostProblems(spec.nodes());
    }

    private List<Reason> hostProblems(List<Peer> nodes) {
        List<Reason> problems = new ArrayList<>();
        for (Peer node : nodes) {
            if (!reports.isReachable(node)) {
                problems.add(unreachable(node));
            }
        }
        if (hosts.quorumLost() && !hosts.isOnlyMemberDamaged()) { // that node reports the cause
            problems.add(
                    new Reason(
                            "etcd has no quorum: only %d of its %d members are running and reachable"
                                    .formatted(
                                            hosts.liveEtcdMembers(),
                                            spec.controlPlane().size()),
                            "Bring the hosts back, or fix the problem that a node reports. If hosts are lost for good, use Recover, or run cluster:recover, on a remaining control-plane node."));
        }
        for (Peer node : nodes) {
            if (reports.isReachable(node)) {
                problems.addAll(nodeProblems(node));
            }
        }
        return problems;
    }

    private Reason unreachable(Peer node) {
        String name = hosts.hostName(node);
        if (spec.isControlPlane() && !hosts.lost().contains(node)) {
            return SharedCause.LOST_HOST.reason(
                    "The agent on " + name + " is unreachable, but the host responds",
                    "Start the agent on " + name + ".");
        }
        List<String> claims = claimHosts.entrySet().stream()
                .filter(claim -> claim.getValue().equals(node.host()))
                .map(Map.Entry::getKey)
                .toList();
        String data = claims.isEmpty() ? "" : ", and the data of " + AreaSummary.names(claims) + " is on that host";
        String ifLost = hosts.quorumLost()
                ? "If the quorum cannot return, recover the cluster."
                : "If it is lost for good, replace or remove the node.";
        return SharedCause.LOST_HOST.reason(
                name + " is unreachable" + data, "Check the power and the network of " + name + ". " + ifLost);
    }

    private List<Reason> nodeProblems(Peer node) {
        String hostName = hosts.hostName(node);
        NodeReports.Report report = reports.of(node);
        if (node.role() == NodeRole.CONTROL_PLANE && report.etcd() == EtcdState.ALARM) { // components fail as a result
            return List.of(
                    new Reason(
                            "etcd on " + hostName + " has raised an alarm and refuses changes",
                            "Bowline compacts a full database within minutes, and reports the outcome in Activity on the node of etcd's leader. If the alarm returns, delete objects, or set a larger --quota-backend-bytes in the parameter etcd-flags."));
        }
        Optional<String> broken = Components.of(node.role()).stream()
                .filter(daemon -> !report.runs(daemon))
                .findFirst();
        if (broken.isPresent() || !report.problem().isEmpty()) {
            return List.of(SharedCause.NODE_NOT_READY.reason(
                    hostName + ": " + (report.problem().isEmpty() ? "The node has not started" : report.problem()),
                    "If it does not recover, read the log: cluster:logs --component %s %s"
                            .formatted(broken.orElse("kubelet"), hostName)));
        }
        List<Reason> problems = new ArrayList<>();
        CheckReport checks = reports.checksOf(node);
        if (!checks.complete() && checks.failure().isEmpty()) {
            problems.add(SharedCause.NODE_NOT_READY.reason(
                    "The network of " + hostName + " has not been checked yet",
                    "If that takes more than a minute, read the agent's log on " + hostName + "."));
        }
        reports.flagsOf(node, spec.config().flags())
                .filter(flags -> flags.stage() == FlagReport.Stage.REVERTED)
                .ifPresent(flags -> problems.add(new Reason(
                        "The new flags were reverted on " + hostName + ", and no further node tries them: "
                                + flags.cause(),
                        FlagReport.FIX)));
        if (objects.isPresent() && !readiness(node, report).equals("Ready")) {
            problems.add(SharedCause.NODE_NOT_READY.reason(
                    "The node " + node.name() + " is not Ready",
                    "If it does not recover, run: bowline kubectl describe node " + node.name()));
        }
        for (String pressure : List.of("DiskPressure", "MemoryPressure")) {
            if (objects.isPresent() && condition(node, pressure).equals("True")) {
                problems.add(new Reason(
                        "The node " + node.name() + " reports " + pressure + " and is evicting pods",
                        "Free resources on " + hostName + "."));
            }
        }
        return problems;
    }

    /** Returns the problem if the cluster has a virtual IP that no node holds. */
    public static Optional<Reason> missingHolder(ClusterHosts hosts) {
        return hosts.spec()
                .config()
                .virtualIp()
                .filter(address ->
                        hosts.reports().virtualIpHolders(hosts.spec()).isEmpty())
                .map(StatusRules::noHolder);
    }

    private static Reason noHolder(String virtualIp) {
        return new Reason(
                "No running agent reports that its node holds the virtual IP " + virtualIp,
                "Start any stopped agent; its node may still serve the address. If the hosts have moved to another subnet, or another machine uses the address, change the virtual IP in the cluster's settings.");
    }

    private List<Reason> detachedClaims() {
        return claimHosts.entrySet().stream()
                .filter(claim -> spec.node(claim.getValue()).isEmpty())
                .map(claim -> detached(claim.getKey(), claim.getValue()))
                .toList();
    }

    private Reason detached(String claim, HostId host) {
        if (hosts.group().member(host).isEmpty()) {
            return new Reason(
                    "The data of " + claim + " is on a host that is no longer linked",
                    "Use volume:restore, unless that is already under way. To start with an empty volume instead, use volume:reset.");
        }
        return new Reason(
                "The data of %s is on %s, which is not in the cluster"
                        .formatted(claim, hosts.group().name(host)),
                "Add the host to the cluster again, or use volume:restore. To start with an empty volume instead, use volume:reset.");
    }

    private KubernetesStatus.Node describe(Peer node) {
        NodeReports.Report report = reports.of(node);
        List<KubernetesStatus.Component> components = Components.of(node.role()).stream()
                .map(name -> new KubernetesStatus.Component(
                        name, report.components().getOrDefault(name, ComponentState.UNKNOWN)))
                .toList();
        boolean cordoned =
                object(node).map(found -> found.getSpec().getUnschedulable()).orElse(false);
        String version = object(node)
                .map(found -> found.getStatus().getNodeInfo())
                .map(info -> info.getKubeletVersion())
                .orElse("");
        return new KubernetesStatus.Node(
                node.host(),
                hosts.hostName(node),
                node.name(),
                node.role(),
                readiness(node, report),
                cordoned,
                version,
                spec.config().podSubnet(node).toString(),
                report.etcd(),
                components,
                KubernetesStatus.Check.listOf(reports.checksOf(node)));
    }

    /** Each node checks its own lease, so that the renewals do not pass through the cache and wake its readers. */
    private String readiness(Peer node, NodeReports.Report report) {
        if (!report.leaseRenewed()) {
            return "Unknown";
        }
        return switch (condition(node, "Ready")) {
            case "True" -> "Ready";
            case "False" -> "NotReady";
            default -> "Unknown";
        };
    }

    private String condition(Peer node, String type) {
        return object(node)
                .map(found -> KubernetesObjects.condition(found, type))
                .orElse("Unknown");
    }

    private Optional<Node> object(Peer node) {
        return objects.flatMap(state -> state.nodes().get(node.name()));
    }
}
