package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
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
 * that node for as long as it can, because the open connections are there. Not thread-safe.
 */
public final class Detours {
    private @Nullable Inputs lastInputs;
    private List<Detour> lastResult = List.of();

    /** The cache replaces an index when its objects change. */
    private record Inputs(
            NodeSpec spec,
            Subnet lan,
            ObjectIndex<Service> services,
            ObjectIndex<Pod> pods,
            List<Peer> lost,
            List<Detour> current) {}

    /**
     * Returns the ports that this node must pass on if it holds the virtual IP.
     *
     * @param lan the subnet of the nodes. A node's address in a second network is not known
     * @param current the detours that are in force, which an earlier agent may have chosen
     */
    public List<Detour> select(NodeSpec spec, Subnet lan, ClusterState state, List<Peer> lost, List<Detour> current) {
        Inputs inputs = new Inputs(spec, lan, state.services(), state.pods(), lost, current);
        if (!inputs.equals(lastInputs)) {
            lastResult = choose(spec, lan, state, lost, current);
            lastInputs = inputs;
        }
        return lastResult;
    }

    private static List<Detour> choose(
            NodeSpec spec, Subnet lan, ClusterState state, List<Peer> lost, List<Detour> current) {
        List<Detour> detours = new ArrayList<>();
        for (Service service : state.services().all()) {
            if (!LoadBalancers.isLocal(service) || !LoadBalancers.hasAddress(service)) {
                continue;
            }
            String address = LoadBalancers.addressesOf(service).get(0);
            List<String> candidates = LoadBalancers.nodesWithPods(service, state, lost);
            boolean servedHere = candidates.contains(spec.self().name());
            // A pod that is stopping keeps its connections, unless another node must take the new ones.
            List<String> stopping = nodesWithStoppingPods(service, state, lost);
            boolean mayStay = servedHere
                    || (candidates.isEmpty() && !stopping.contains(spec.self().name()));
            Optional<Peer> target = Stream.concat(
                            chosenNodes(spec, service, current)
                                    .filter(node -> candidates.contains(node) || (mayStay && stopping.contains(node))),
                            servedHere ? Stream.empty() : candidates.stream())
                    .flatMap(node -> spec.nodeNamed(node).stream())
                    .filter(node -> lan.isHostAddress(node.address()))
                    .findFirst();
            if (target.isPresent()
                    && lan.contains(address)
                    && spec.config().floatingAddresses().contains(address)) {
                detours.addAll(detours(service, address, target.get(), servedHere));
            }
        }
        return List.copyOf(detours);
    }

    private static List<String> nodesWithStoppingPods(Service service, ClusterState state, List<Peer> lost) {
        Map<String, String> selector = service.getSpec().getSelector();
        return state.pods().in(service.getMetadata().getNamespace()).stream()
                .filter(pod -> pod.isMarkedForDeletion() && KubernetesObjects.hasLabels(pod, selector))
                .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
                .filter(name -> lost.stream().noneMatch(node -> node.name().equals(name)))
                .toList();
    }

    /** Returns the names of the nodes to which the ports of a Service lead now. */
    private static Stream<String> chosenNodes(NodeSpec spec, Service service, List<Detour> current) {
        String address = LoadBalancers.addressesOf(service).get(0);
        return current.stream()
                .filter(detour -> detour.address().equals(address) && hasPort(service, detour))
                .flatMap(detour ->
                        spec.nodes().stream().filter(node -> node.address().equals(detour.node())))
                .map(Peer::name);
    }

    private static boolean hasPort(Service service, Detour detour) {
        return service.getSpec().getPorts().stream()
                .anyMatch(port ->
                        port.getPort() == detour.port() && port.getProtocol().equalsIgnoreCase(detour.protocol()));
    }

    private static List<Detour> detours(Service service, String address, Peer node, boolean closing) {
        return service.getSpec().getPorts().stream()
                .filter(port -> !closing || port.getProtocol().equals("TCP"))
                .map(port -> new Detour(
                        address, port.getProtocol().toLowerCase(Locale.ROOT), port.getPort(), node.address(), closing))
                .toList();
    }
}
