package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.Selectors;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether Kubernetes would schedule pods on a node, because its scheduler has no dry run. Topology spread
 * constraints and preemption are not considered. Not thread-safe. No method blocks.
 */
final class Scheduling {
    private static final String CONDITION_TAINTS = "node.kubernetes.io/";
    private static final Taint CORDON = new Taint("NoSchedule", "node.kubernetes.io/unschedulable", null, null);

    private final ClusterState state;
    private final Map<String, Placed> placed = new TreeMap<>(); // by namespace/name

    /** The little that matters about a pod on a node, so that all pods of a cluster fit into the heap. */
    private record Placed(
            String id,
            String namespace,
            String node,
            Map<String, String> labels,
            Map<String, BigDecimal> requests,
            Set<String> ports,
            List<PodAffinityTerm> avoids) {}

    /** @param state provides the nodes and the namespaces */
    Scheduling(ClusterState state) {
        this.state = state;
    }

    /** Counts an existing pod. */
    void add(Pod pod) {
        if (pod.getSpec().getNodeName() != null && !pod.isMarkedForDeletion() && !ClaimUsers.hasFinished(pod)) {
            place(pod, pod.getSpec().getNodeName());
        }
    }

    /** Assumes that a pod runs on a node from now on. */
    void place(Pod pod, String node) {
        placed.put(id(pod), summarise(pod, node));
    }

    boolean isCordoned(String node) {
        return state.nodes()
                .get(node)
                .map(found -> found.getSpec().getUnschedulable())
                .orElse(false);
    }

    /** Returns why a node cannot run the pods together, such as "is cordoned". No pods stand for an ordinary one. */
    List<String> obstacles(String name, List<Pod> pods) {
        Node node = state.nodes().get(name).orElse(null);
        if (node == null) { // until the first kubelet has registered, nothing is known against any node
            return state.nodes().all().isEmpty() ? List.of() : List.of("has not registered with Kubernetes");
        }
        if (pods.isEmpty()) {
            return taints(node, List.of());
        }
        Map<String, Placed> after = new TreeMap<>(placed);
        pods.forEach(pod -> after.put(id(pod), summarise(pod, name)));
        List<String> obstacles = new ArrayList<>();
        for (Pod pod : pods) {
            obstacles.addAll(taints(node, pod.getSpec().getTolerations()));
            if (!selectsNode(pod.getSpec(), node)) {
                obstacles.add("does not match the node selector or affinity of the pod " + id(pod));
            }
            Placed self = summarise(pod, name);
            List<Placed> others = after.values().stream()
                    .filter(other -> !other.id().equals(self.id()))
                    .toList();
            obstacles.addAll(shortages(node, self, others));
            obstacles.addAll(conflicts(self, others));
            if (!hasCompanions(pod.getSpec(), self, others)) {
                obstacles.add("does not match the pod affinity of " + id(pod));
            }
        }
        return obstacles;
    }

    /**
     * Returns whether the node's configuration keeps all of the pods away. The other obstacles may disappear when
     * Kubernetes preempts or replaces pods, or notices that the node is healthy.
     */
    boolean excludes(String name, List<Pod> pods) {
        Node node = state.nodes().get(name).orElse(null);
        if (node == null) {
            return true;
        }
        Node healthy = node.edit().build();
        healthy.getSpec().getTaints().removeIf(taint -> taint.getKey().startsWith(CONDITION_TAINTS));
        return !pods.isEmpty()
                && pods.stream()
                        .map(Pod::getSpec)
                        .noneMatch(pod -> selectsNode(pod, node)
                                && taints(healthy, pod.getTolerations()).isEmpty());
    }

    private List<String> taints(Node node, List<Toleration> tolerations) {
        if (isCordoned(node.getMetadata().getName()) && !isTolerated(CORDON, tolerations)) {
            return List.of("is cordoned");
        }
        return node.getSpec().getTaints().stream()
                .filter(taint -> !taint.getKey().equals(CORDON.getKey())) // it outlasts the cordon for a moment
                .filter(taint -> !taint.getEffect().equals("PreferNoSchedule") && !isTolerated(taint, tolerations))
                .map(taint -> "has the taint " + taint.getKey())
                .toList();
    }

    /** A toleration with a time limit does not count, because the pod would be evicted again. */
    private static boolean isTolerated(Taint taint, List<Toleration> tolerations) {
        return tolerations.stream()
                .filter(one -> one.getTolerationSeconds() == null)
                .filter(one -> List.of("", taint.getEffect()).contains(text(one.getEffect())))
                .filter(one -> List.of("", taint.getKey()).contains(text(one.getKey())))
                .anyMatch(one -> "Exists".equals(one.getOperator())
                        || text(one.getValue()).equals(text(taint.getValue())));
    }

    private static boolean selectsNode(PodSpec pod, Node node) {
        boolean affinity = Optional.ofNullable(pod.getAffinity())
                .map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .map(selector -> selector.getNodeSelectorTerms().stream().anyMatch(term -> matchesTerm(term, node)))
                .orElse(true);
        return affinity
                && node.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(pod.getNodeSelector().entrySet());
    }

    private static boolean matchesTerm(NodeSelectorTerm term, Node node) {
        boolean empty =
                term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty();
        return !empty
                && allHold(term.getMatchExpressions(), node.getMetadata().getLabels())
                && allHold(
                        term.getMatchFields(),
                        Map.of("metadata.name", node.getMetadata().getName()));
    }

    private static boolean allHold(List<NodeSelectorRequirement> requirements, Map<String, String> labels) {
        return requirements.stream().allMatch(one -> Selectors.matches(one, labels));
    }

    private static boolean matches(@Nullable LabelSelector selector, Map<String, String> labels) {
        return selector != null && Selectors.matches(selector, labels);
    }

    private static List<String> shortages(Node node, Placed pod, List<Placed> others) {
        Map<String, BigDecimal> total = new HashMap<>(pod.requests());
        others.stream()
                .filter(other -> other.node().equals(pod.node()))
                .forEach(other -> addTo(total, other.requests()));
        Map<String, BigDecimal> allocatable = amounts(node.getStatus().getAllocatable());
        List<String> shortages = new ArrayList<>();
        pod.requests().forEach((resource, amount) -> {
            BigDecimal limit = allocatable.getOrDefault(resource, BigDecimal.ZERO);
            if (amount.signum() > 0 && total.getOrDefault(resource, amount).compareTo(limit) > 0) {
                shortages.add("has insufficient " + resource + " for the pod " + pod.id());
            }
        });
        return shortages;
    }

    private List<String> conflicts(Placed pod, List<Placed> others) {
        List<String> conflicts = new ArrayList<>();
        for (Placed other : others) {
            if (avoids(pod, other) || avoids(other, pod)) {
                conflicts.add("violates the anti-affinity between the pods " + pod.id() + " and " + other.id());
            } else if (other.node().equals(pod.node()) && !Collections.disjoint(pod.ports(), other.ports())) {
                conflicts.add("runs the pod " + other.id() + ", which uses a host port of " + pod.id());
            }
        }
        return conflicts;
    }

    private boolean avoids(Placed pod, Placed other) {
        return pod.avoids().stream().anyMatch(term -> selectsPod(term, pod, other) && shareTopology(term, pod, other));
    }

    private boolean hasCompanions(PodSpec spec, Placed pod, List<Placed> others) {
        List<PodAffinityTerm> terms = Optional.ofNullable(spec.getAffinity())
                .map(Affinity::getPodAffinity)
                .map(PodAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .orElse(List.of());
        for (PodAffinityTerm term : terms) {
            List<Placed> selected = others.stream()
                    .filter(other -> selectsPod(term, pod, other))
                    .toList();
            boolean firstOfItsKind = selected.isEmpty() && selectsPod(term, pod, pod);
            if (!firstOfItsKind && selected.stream().noneMatch(other -> shareTopology(term, pod, other))) {
                return false;
            }
        }
        return true;
    }

    private boolean selectsPod(PodAffinityTerm term, Placed owner, Placed other) {
        Map<String, String> labels = state.namespaces()
                .get(other.namespace())
                .map(found -> found.getMetadata().getLabels())
                .orElse(Map.of());
        boolean ownNamespace = term.getNamespaces().isEmpty() && term.getNamespaceSelector() == null;
        boolean inScope = ownNamespace
                ? other.namespace().equals(owner.namespace())
                : term.getNamespaces().contains(other.namespace()) || matches(term.getNamespaceSelector(), labels);
        return inScope && matches(term.getLabelSelector(), other.labels());
    }

    private boolean shareTopology(PodAffinityTerm term, Placed pod, Placed other) {
        Optional<String> domain = label(pod.node(), term.getTopologyKey());
        return domain.isPresent() && domain.equals(label(other.node(), term.getTopologyKey()));
    }

    private Optional<String> label(String node, String key) {
        return state.nodes()
                .get(node)
                .map(found -> found.getMetadata().getLabels().get(key));
    }

    private static Placed summarise(Pod pod, String node) {
        PodSpec spec = pod.getSpec();
        Set<String> ports = spec.getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getHostPort() != null)
                .map(port -> text(port.getHostIP()) + ":" + port.getHostPort() + "/" + port.getProtocol())
                .collect(Collectors.toSet());
        List<PodAffinityTerm> avoids = Optional.ofNullable(spec.getAffinity())
                .map(Affinity::getPodAntiAffinity)
                .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .orElse(List.of());
        return new Placed(
                id(pod),
                pod.getMetadata().getNamespace(),
                node,
                pod.getMetadata().getLabels(),
                podRequests(spec),
                ports,
                avoids);
    }

    /** Init containers run one at a time, except for sidecars, which keep running. */
    private static Map<String, BigDecimal> podRequests(PodSpec pod) {
        Map<String, BigDecimal> running = new TreeMap<>(Map.of("pods", BigDecimal.ONE));
        Map<String, BigDecimal> peak = new TreeMap<>();
        for (Container init : pod.getInitContainers()) {
            Map<String, BigDecimal> during =
                    "Always".equals(init.getRestartPolicy()) ? running : new TreeMap<>(running);
            addTo(during, requests(init.getResources()));
            during.forEach((resource, amount) -> peak.merge(resource, amount, BigDecimal::max));
        }
        pod.getContainers().forEach(container -> addTo(running, requests(container.getResources())));
        running.forEach((resource, amount) -> peak.merge(resource, amount, BigDecimal::max));
        peak.putAll(requests(pod.getResources()));
        addTo(peak, amounts(pod.getOverhead()));
        return peak;
    }

    private static Map<String, BigDecimal> requests(@Nullable ResourceRequirements resources) {
        Map<String, BigDecimal> requests = new HashMap<>();
        if (resources != null) {
            requests.putAll(amounts(resources.getLimits())); // the default, which a template does not show
            requests.putAll(amounts(resources.getRequests()));
        }
        return requests;
    }

    private static Map<String, BigDecimal> amounts(Map<String, Quantity> quantities) {
        return quantities.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().getNumericalAmount()));
    }

    private static void addTo(Map<String, BigDecimal> sum, Map<String, BigDecimal> more) {
        more.forEach((resource, amount) -> sum.merge(resource, amount, BigDecimal::add));
    }

    private static String id(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
