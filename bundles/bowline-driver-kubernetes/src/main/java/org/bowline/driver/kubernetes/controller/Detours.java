package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.network.Detour;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a node for each load balancer with {@code externalTrafficPolicy: Local} that has no pod on this one. It keeps
 * that node for as long as it has a ready pod, because the open connections are there. Not thread-safe.
 */
public final class Detours {
    private Map<String, String> chosen = Map.of(); // the node's name, by the Service's
    private @Nullable Inputs lastInputs;
    private List<Detour> lastResult = List.of();

    /** The cache replaces an index when its objects change. */
    private record Inputs(
            NodeSpec spec, Subnet lan, ObjectIndex<Service> services, ObjectIndex<Pod> pods, List<Peer> lost) {}

    /**
     * Returns the ports that this node must pass on if it holds the virtual IP.
     *
     * @param lan the subnet of the nodes. A node's address in a second network is not known
     */
    public List<Detour> select(NodeSpec spec, Subnet lan, ClusterState state, List<Peer> lost) {
        Inputs inputs = new Inputs(spec, lan, state.services(), state.pods(), lost);
        if (!inputs.equals(lastInputs)) {
            lastResult = choose(spec, lan, state, lost);
            lastInputs = inputs;
        }
        return lastResult;
    }

    private List<Detour> choose(NodeSpec spec, Subnet lan, ClusterState state, List<Peer> lost) {
        Map<String, String> next = new HashMap<>();
        List<Detour> detours = new ArrayList<>();
        for (Service service : state.services().all()) {
            if (!LoadBalancers.isLocal(service) || !LoadBalancers.hasAddress(service)) {
                continue;
            }
            String name = KubernetesObjects.fullName(service);
            String address = LoadBalancers.addressesOf(service).get(0);
            List<String> candidates = LoadBalancers.nodesWithPods(service, state, lost);
            boolean servedHere = candidates.contains(spec.self().name());
            Optional<Peer> target = Stream.concat(
                            Stream.ofNullable(chosen.get(name)), servedHere ? Stream.empty() : candidates.stream())
                    .filter(candidates::contains)
                    .flatMap(node -> spec.nodeNamed(node).stream())
                    .filter(node -> lan.isHostAddress(node.address()))
                    .findFirst();
            if (target.isPresent()
                    && lan.contains(address)
                    && spec.config().floatingAddresses().contains(address)) {
                next.put(name, target.get().name());
                detours.addAll(detours(service, address, target.get(), servedHere));
            }
        }
        chosen = next;
        return List.copyOf(detours);
    }

    private static List<Detour> detours(Service service, String address, Peer node, boolean closing) {
        return service.getSpec().getPorts().stream()
                .filter(port -> !closing || port.getProtocol().equals("TCP"))
                .map(port -> new Detour(
                        address, port.getProtocol().toLowerCase(Locale.ROOT), port.getPort(), node.address(), closing))
                .toList();
    }

    /** Forgets the choices, because another node holds the virtual IP. */
    public void reset() {
        chosen = Map.of();
        lastInputs = null;
    }
}
