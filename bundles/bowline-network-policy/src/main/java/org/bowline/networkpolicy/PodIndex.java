package org.bowline.networkpolicy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.Selectors;
import org.jspecify.annotations.Nullable;

/** The pods to which policies can apply, and their addresses. Not thread-safe, because it remembers selections. */
final class PodIndex {
    private static final Set<String> FINISHED = Set.of("Succeeded", "Failed");

    private final ClusterState state;
    private final List<Pod> all;
    private final Map<String, List<Pod>> byNamespace;
    private final Map<String, Long> claims; // the number of pods that report each address
    private final Map<List<?>, List<String>> selections = new HashMap<>();

    PodIndex(ClusterState state) {
        this.state = state;
        all = state.pods().all().stream()
                .filter(pod -> !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()))
                .filter(pod -> pod.getStatus() == null
                        || !FINISHED.contains(String.valueOf(pod.getStatus().getPhase())))
                .toList();
        byNamespace = all.stream()
                .collect(Collectors.groupingBy(pod -> pod.getMetadata().getNamespace()));
        claims = all.stream()
                .flatMap(pod -> reportedAddress(pod).stream())
                .collect(Collectors.groupingBy(address -> address, Collectors.counting()));
    }

    List<Pod> all() {
        return all;
    }

    /** Returns empty if the pod has no address yet, or if another pod still reports the same one. */
    Optional<String> addressOf(Pod pod) {
        return reportedAddress(pod).filter(address -> claims.getOrDefault(address, 0L) == 1);
    }

    /** A kubelet writes this value, and it becomes part of a ruleset. */
    private static Optional<String> reportedAddress(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .map(PodStatus::getPodIP)
                .flatMap(AddressRange::parse)
                .map(AddressRange::toString);
    }

    List<Pod> selectedBy(NetworkPolicy policy) {
        return select(policy.getMetadata().getNamespace(), policy.getSpec().getPodSelector())
                .toList();
    }

    /** @param namespace that of the policy, which applies unless the peer selects namespaces */
    List<String> addressesOf(NetworkPolicyPeer peer, String namespace) {
        LabelSelector namespaces = peer.getNamespaceSelector();
        return selections.computeIfAbsent(List.of(peer, namespaces == null ? namespace : ""), key -> {
            Stream<String> names = namespaces == null
                    ? Stream.of(namespace)
                    : state.namespaces().all().stream()
                            .filter(one -> Selectors.matches(namespaces, one))
                            .map(one -> one.getMetadata().getName());
            return names.flatMap(name -> select(name, peer.getPodSelector()))
                    .flatMap(pod -> addressOf(pod).stream())
                    .toList();
        });
    }

    private Stream<Pod> select(String namespace, @Nullable LabelSelector selector) {
        return byNamespace.getOrDefault(namespace, List.of()).stream()
                .filter(pod -> selector == null || Selectors.matches(selector, pod));
    }

    /** Returns the addresses of the pods that have a named port, by the port's number. */
    Map<Integer, List<String>> withPort(String name, String protocol) {
        Map<Integer, List<String>> addresses = new TreeMap<>();
        for (Pod pod : all) {
            Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                    .flatMap(container -> container.getPorts().stream())
                    .filter(port -> name.equals(port.getName()) && protocol.equals(port.getProtocol()))
                    .findFirst()
                    .ifPresent(port -> addressOf(pod)
                            .ifPresent(
                                    addresses.computeIfAbsent(port.getContainerPort(), key -> new ArrayList<>())::add));
        }
        return addresses;
    }
}
