package org.bowline.driver.kubernetes.check;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.check.CheckTargets.Endpoint;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedPort;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedService;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.Selectors;

/** Selects the {@link CheckTargets}. Workers never load this class, which needs the Kubernetes client. */
public final class TargetRules {
    /** A Service with the value {@code false} gets no connections from the checks. */
    static final String ANNOTATION = "bowline.io/check";

    private static final int MAX_SERVICES = 100;
    private static final int MAX_PORTS = 4; // of one Service

    private TargetRules() {}

    /**
     * @param lost the nodes whose pods do not count as ready
     * @param pool the cluster's address pool
     */
    public static CheckTargets select(ClusterState state, List<Peer> lost, List<String> pool) {
        Map<String, String> dnsPods = new TreeMap<>();
        for (Pod pod : KubernetesObjects.readyPods(state, "kube-system", Map.of("k8s-app", "kube-dns"), lost)) {
            dnsPods.put(pod.getSpec().getNodeName(), pod.getStatus().getPodIP());
        }
        List<PublishedService> services = state.services().all().stream()
                .filter(TargetRules::canBeChecked)
                .flatMap(service -> describe(service, state, lost, pool).stream())
                .limit(MAX_SERVICES)
                .toList();
        return new CheckTargets(dnsPods, services);
    }

    /** Excludes the Services that may refuse a connection from some nodes although they work. */
    private static boolean canBeChecked(Service service) {
        ServiceSpec spec = service.getSpec();
        return ("LoadBalancer".equals(spec.getType()) || "NodePort".equals(spec.getType()))
                && !"false".equals(service.getMetadata().getAnnotations().get(ANNOTATION))
                && !spec.getSelector().isEmpty()
                && spec.getLoadBalancerSourceRanges().isEmpty()
                && !Boolean.TRUE.equals(spec.getPublishNotReadyAddresses());
    }

    /** Returns empty if the Service has no ready pod, publishes no TCP port, or may be closed to the checks. */
    private static Optional<PublishedService> describe(
            Service service, ClusterState state, List<Peer> lost, List<String> pool) {
        List<Pod> pods = KubernetesObjects.readyPods(
                state, service.getMetadata().getNamespace(), service.getSpec().getSelector(), lost);
        boolean balanced = LoadBalancers.hasAddress(service);
        List<PublishedPort> published = service.getSpec().getPorts().stream()
                .filter(port -> "TCP".equals(port.getProtocol()))
                .map(port -> new PublishedPort(
                        balanced ? port.getPort() : 0,
                        Objects.requireNonNullElse(port.getNodePort(), 0),
                        endpoints(port, pods)))
                .filter(port -> balanced || port.nodePort() != 0)
                .toList();
        if (pods.isEmpty() || published.isEmpty() || pods.stream().anyMatch(pod -> isIsolated(pod, state))) {
            return Optional.empty();
        }
        List<PublishedPort> ports = published.stream()
                .filter(port -> !port.endpoints().isEmpty())
                .limit(MAX_PORTS)
                .toList();
        String address = LoadBalancers.addressesOf(service).stream()
                .filter(pool::contains)
                .findFirst()
                .orElse("");
        return Optional.of(new PublishedService(
                KubernetesObjects.fullName(service), address, LoadBalancers.isLocal(service), ports));
    }

    private static boolean isIsolated(Pod pod, ClusterState state) {
        return state.networkPolicies().in(pod.getMetadata().getNamespace()).stream()
                .map(NetworkPolicy::getSpec)
                .filter(policy -> policy.getPolicyTypes().contains("Ingress"))
                .anyMatch(policy -> policy.getPodSelector() == null || Selectors.matches(policy.getPodSelector(), pod));
    }

    private static List<Endpoint> endpoints(ServicePort port, List<Pod> pods) {
        return pods.stream()
                .flatMap(pod -> targetPort(port, pod).stream()
                        .map(number -> new Endpoint(
                                pod.getMetadata().getName(), pod.getStatus().getPodIP(), number)))
                .limit(CheckTargets.MAX_ENDPOINTS)
                .toList();
    }

    /** Returns empty if the Service names a port that the pod does not have. */
    private static Optional<Integer> targetPort(ServicePort port, Pod pod) {
        IntOrString target = port.getTargetPort();
        if (target.getIntVal() != null) {
            return Optional.of(target.getIntVal());
        }
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .flatMap(container -> container.getPorts().stream())
                .filter(declared -> target.getStrVal().equals(declared.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst();
    }
}
