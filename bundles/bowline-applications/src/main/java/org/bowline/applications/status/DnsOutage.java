package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck.Finding;

/**
 * Finds the nodes without cluster DNS. A pod uses only the CoreDNS pod on its own node, so the other nodes cannot make
 * up for it. Lost hosts are left out, because they are reported as such. All methods are pure functions.
 */
record DnsOutage(ClusterState objects, List<Node> nodes) {
    private static final String NAMESPACE = "kube-system";
    private static final int MAX_NAMES = 3;
    private static final Duration JOIN_TIME = Duration.ofMinutes(5);

    /** Returns the site's problem. A node without applications causes no outage, and a joining one no problem. */
    Optional<Finding> finding(Instant now) {
        List<Node> affected =
                withoutDns().stream().filter(node -> !isJoining(node, now)).toList();
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        boolean everywhere = nodes.stream().allMatch(node -> node.lost() || affected.contains(node));
        List<Pod> ofApplications = objects.pods().all().stream()
                .filter(pod -> !NAMESPACE.equals(pod.getMetadata().getNamespace()))
                .toList();
        boolean outage = everywhere || !hosting(ofApplications, affected).isEmpty();
        return Optional.of(new Finding("kubernetes", reason(affected), "/cluster", outage));
    }

    /** Returns the problem of the application that has these pods. */
    Optional<Cause> cause(List<PodState> pods) {
        List<Pod> started = pods.stream() // on a joining node, the others start together with CoreDNS
                .map(PodState::pod)
                .filter(pod -> !"Pending".equals(PodDiagnosis.of(pod).status().getPhase()))
                .toList();
        List<Node> affected = hosting(started, withoutDns());
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        Reason reason = reason(affected);
        return Optional.of(new Cause(Cause.Rank.NETWORK, reason.detail(), reason.fix(), SharedCause.NODE_NOT_READY));
    }

    /** A node is joining while it is new or has just booted, and no application's pod is ready on it. */
    private boolean isJoining(Node node, Instant now) {
        boolean isNew = objects.nodes()
                .get(node.name())
                .map(DnsOutage::lastChange)
                .map(changed -> Duration.between(changed, now).abs().compareTo(JOIN_TIME) < 0)
                .orElse(true);
        return isNew
                && objects.pods().all().stream()
                        .filter(pod -> node.name().equals(pod.getSpec().getNodeName()))
                        .noneMatch(pod ->
                                !NAMESPACE.equals(pod.getMetadata().getNamespace()) && Readiness.isPodReady(pod));
    }

    /** Returns since when the node has been ready, or else when it was registered. */
    private static Instant lastChange(io.fabric8.kubernetes.api.model.Node node) {
        return Instant.parse(Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()))
                .flatMap(condition -> Stream.ofNullable(condition.getLastTransitionTime()))
                .findFirst()
                .orElse(node.getMetadata().getCreationTimestamp()));
    }

    private List<Node> withoutDns() {
        boolean installed = objects.services().get(NAMESPACE, "kube-dns").isPresent()
                || objects.daemonSets().get(NAMESPACE, "coredns").isPresent();
        if (!installed) {
            return List.of();
        }
        Set<String> served = objects.pods().in(NAMESPACE).stream()
                .filter(pod -> isDns(pod) && isActive(pod) && Readiness.isPodReady(pod))
                .map(pod -> pod.getSpec().getNodeName())
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> !node.lost() && !served.contains(node.name()))
                .toList();
    }

    private static List<Node> hosting(Collection<Pod> pods, List<Node> candidates) {
        Set<String> used = pods.stream()
                .filter(pod -> isActive(pod) && !isDns(pod))
                .map(pod -> pod.getSpec().getNodeName())
                .collect(Collectors.toSet());
        return candidates.stream().filter(node -> used.contains(node.name())).toList();
    }

    private static boolean isDns(Pod pod) {
        return "kube-dns".equals(pod.getMetadata().getLabels().get("k8s-app"));
    }

    private static boolean isActive(Pod pod) {
        String phase = PodDiagnosis.of(pod).status().getPhase();
        return !pod.isMarkedForDeletion() && !"Succeeded".equals(phase) && !"Failed".equals(phase);
    }

    private static Reason reason(List<Node> affected) {
        String hosts = affected.size() > MAX_NAMES
                ? affected.size() + " hosts"
                : affected.stream().map(Node::hostName).collect(Collectors.joining(", "));
        return SharedCause.NODE_NOT_READY.reason(
                "Cluster DNS is down on " + hosts + ": CoreDNS is not ready, so pods there cannot resolve names",
                "If it does not recover, check the Cluster page or cluster:status, and read the log:"
                        + " bowline kubectl logs -n kube-system -l k8s-app=kube-dns");
    }
}
