package org.bowline.driver.kubernetes.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.GroupView;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.node.LocalNode;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Component;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Health;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Node;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Workload;
import org.bowline.driver.kubernetes.volume.Volumes;

/** Builds one {@link KubernetesStatus}, looking for problems from the hosts up to the workloads. Single use. */
public final class StatusReader {
    /** The kubelet renews its lease every 10 s, and clocks may differ by 30 s. */
    private static final Duration STALE = Duration.ofSeconds(50);

    private static final Set<ComponentState> ALIVE =
            Set.of(ComponentState.STARTING, ComponentState.RUNNING, ComponentState.UNHEALTHY);

    private final NodeSpec spec;
    private final NodeReports.Snapshot reports;
    private final GroupView group;
    private final List<Peer> lost;
    private final List<Reason> problems = new ArrayList<>();
    private final List<Reason> workloadProblems = new ArrayList<>();
    private final Map<String, JsonNode> objects = new HashMap<>();
    private final Map<String, String> currentVolumes = new HashMap<>();
    private final Set<String> renewed = new HashSet<>();
    private final List<Workload> workloads = new ArrayList<>();

    /** Provides a client with all permissions, or throws if the API is unavailable. */
    public interface Api {
        JsonClient get() throws IOException;
    }

    public StatusReader(NodeSpec spec, NodeReports.Snapshot reports, GroupView group, List<Peer> lost) {
        this.spec = spec;
        this.reports = reports;
        this.group = group;
        this.lost = lost;
    }

    /** Blocks on the API server. */
    public KubernetesStatus read(Api api, List<Volumes.HostVolume> volumes) {
        Optional<Reason> apiDown = Optional.empty();
        try {
            readObjects(api.get());
            if (!spec.nodes().stream().allMatch(reports::isReachable)) {
                currentVolumes.putAll(KubernetesObjects.currentVolumes(api.get()));
            }
        } catch (IOException e) {
            objects.clear();
            workloads.clear();
            workloadProblems.clear();
            apiDown = Optional.of(new Reason(
                    "The Kubernetes API is unavailable, so the state of the workloads is unknown: " + e.getMessage(),
                    ""));
        }
        spec.nodes().stream()
                .filter(node -> !reports.isReachable(node))
                .forEach(node -> problems.add(unreachable(node, volumes)));
        long alive = spec.controlPlane().stream()
                .map(node -> reports.of(node).components().getOrDefault("etcd", ComponentState.UNKNOWN))
                .filter(ALIVE::contains)
                .count();
        boolean quorumLost = apiDown.isPresent()
                && alive > 0
                && 2 * alive <= spec.controlPlane().size()
                && spec.controlPlane().stream()
                        .noneMatch(node -> reports.of(node).etcd().hasQuorum());
        if (quorumLost) {
            problems.add(
                    new Reason(
                            "etcd has no quorum: only %d of its %d members can be reached"
                                    .formatted(alive, spec.controlPlane().size()),
                            "Bring the hosts back. If they are lost for good, use Recover, or run kubernetes:recover, on a remaining control-plane node."));
        }
        List<Node> nodes = spec.nodes().stream().map(this::node).toList();
        nodes.stream()
                .filter(node ->
                        spec.node(node.host()).filter(reports::isReachable).isPresent())
                .forEach(node -> checkNode(node, !objects.isEmpty()));
        apiDown.ifPresent(problems::add);
        String holder = reports.virtualIpHolders(spec).stream()
                .findFirst()
                .map(node -> group.name(node.host()))
                .orElse("");
        spec.config()
                .virtualIp()
                .filter(ip -> holder.isEmpty())
                .ifPresent(
                        ip -> problems.add(
                                new Reason(
                                        "No reachable node holds the virtual IP " + ip,
                                        "If the hosts have moved to another subnet, or another machine uses the address, change the virtual IP in the cluster's settings.")));
        volumes.stream()
                .filter(volume -> volume.cluster().equals(spec.assignment().cluster())
                        && spec.node(volume.host()).isEmpty()
                        && objects.containsKey(volume.name()))
                .forEach(
                        volume -> problems.add(
                                new Reason(
                                        "The data of %s is on %s, which is not in the cluster"
                                                .formatted(volume.claim(), group.name(volume.host())),
                                        "Add the host to the cluster again. To start with an empty volume instead, delete the claim and its pod.")));
        problems.addAll(workloadProblems);
        Health health = apiDown.isPresent() ? Health.DOWN : problems.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
        return new KubernetesStatus(
                health,
                problems,
                spec.isControlPlane() ? spec.publicApi() : "",
                spec.config().virtualIp().orElse(""),
                holder,
                nodes,
                workloads,
                quorumLost);
    }

    private void readObjects(JsonClient api) throws IOException {
        api.forEach(KubernetesObjects.NODES, node -> objects.put(KubernetesObjects.name(node), node));
        api.forEach(
                KubernetesObjects.CLAIMS,
                claim -> objects.put(claim.at("/spec/volumeName").asText(), claim.path("status")));
        api.forEach(KubernetesObjects.NODE_LEASES, lease -> {
            if (KubernetesObjects.isRenewed(lease, STALE)) {
                renewed.add(KubernetesObjects.name(lease));
            }
        });
        for (String kind : List.of("StatefulSet", "Deployment", "DaemonSet")) {
            api.forEach("/apis/apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s", object -> {
                JsonNode status = object.path("status");
                int ready = status.path("readyReplicas")
                        .asInt(status.path("numberReady").asInt());
                int desired = object.at("/spec/replicas")
                        .asInt(status.path("desiredNumberScheduled").asInt());
                Workload workload = new Workload(kind, KubernetesObjects.fullName(object), ready, desired);
                workloads.add(workload);
                if (ready < desired) {
                    workloadProblems.add(new Reason(
                            "The %s %s is %s: %d of %d pods are ready"
                                    .formatted(kind, workload.name(), ready == 0 ? "down" : "degraded", ready, desired),
                            "For details, run: bowline kubectl describe pods --namespace "
                                    + object.at("/metadata/namespace").asText()));
                }
            });
        }
        api.forEach(KubernetesObjects.SERVICES + "?fieldSelector=spec.type%3DLoadBalancer", service -> {
            String conflict = KubernetesObjects.condition(service, LoadBalancers.CONDITION)
                    .path("message")
                    .asText();
            if (!conflict.isEmpty()) {
                workloadProblems.add(new Reason(
                        "The Service " + KubernetesObjects.fullName(service) + " has no address. " + conflict,
                        "Choose another port."));
            }
        });
    }

    private Reason unreachable(Peer node, List<Volumes.HostVolume> volumes) {
        String name = group.name(node.host());
        if (spec.isControlPlane() && !lost.contains(node)) {
            return new Reason(
                    "The agent on " + name + " is unreachable, but the host responds",
                    "Start the agent on " + name + ".");
        }
        String claims = volumes.stream()
                .filter(volume -> volume.host().equals(node.host())
                        && volume.cluster().equals(spec.assignment().cluster()))
                .filter(volume -> currentVolumes
                        .getOrDefault(volume.claim(), volume.name())
                        .equals(volume.name()))
                .map(Volumes.HostVolume::claim)
                .collect(Collectors.joining(", "));
        return new Reason(
                name + " is unreachable" + (claims.isEmpty() ? "" : ", and the data of " + claims + " is on that host"),
                "Check the power and the network of " + name + ". If it is lost for good, replace or remove the node.");
    }

    private Node node(Peer node) {
        JsonNode object = objects.getOrDefault(node.name(), MissingNode.getInstance());
        String ready = lost.contains(node) || !renewed.contains(node.name())
                ? ""
                : KubernetesObjects.condition(object, "Ready").path("status").asText();
        NodeReports.Report report = reports.of(node);
        List<Component> components = LocalNode.daemons(node.role()).stream()
                .map(name -> new Component(name, report.components().getOrDefault(name, ComponentState.UNKNOWN)))
                .toList();
        return new Node(
                node.host(),
                group.name(node.host()),
                node.name(),
                node.role(),
                Map.of("True", "Ready", "False", "NotReady").getOrDefault(ready, "Unknown"),
                object.at("/spec/unschedulable").asBoolean(),
                object.at("/status/nodeInfo/kubeletVersion").asText(),
                spec.config().podSubnet(node).toString(),
                report.etcd(),
                components);
    }

    private void checkNode(Node node, boolean apiWorks) {
        Optional<Component> broken = node.components().stream()
                .filter(one -> one.state() != ComponentState.RUNNING)
                .findFirst();
        String problem = reports.of(spec.node(node.host()).orElseThrow()).problem();
        if (broken.isPresent() || !problem.isEmpty()) {
            problems.add(new Reason(
                    node.hostName() + ": " + (problem.isEmpty() ? "The node has not started" : problem),
                    "If it does not recover, read the log: cluster:logs --component %s %s"
                            .formatted(broken.map(Component::name).orElse("kubelet"), node.hostName())));
            return;
        }
        if (node.etcd() == EtcdState.ALARM) {
            problems.add(new Reason(
                    "etcd on " + node.hostName() + " has raised an alarm and refuses changes",
                    "Its database is usually full. Restore a snapshot, or see the maintenance guide of etcd."));
        }
        JsonNode object = objects.getOrDefault(node.name(), MissingNode.getInstance());
        if (apiWorks && !node.condition().equals("Ready")) {
            problems.add(new Reason(
                    "The node " + node.name() + " is not Ready",
                    "If it does not recover, run: bowline kubectl describe node " + node.name()));
        }
        for (String pressure : List.of("DiskPressure", "MemoryPressure")) {
            if (KubernetesObjects.condition(object, pressure)
                    .path("status")
                    .asText()
                    .equals("True")) {
                problems.add(new Reason(
                        "The node " + node.name() + " reports " + pressure + " and is evicting pods",
                        "Free resources on " + node.hostName() + "."));
            }
        }
    }
}
