package org.bowline.driver.kubernetes.status;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.kubernetes.client.api.ClusterState;

/** Finds the objects of the network that the cluster has accepted, but that have no effect. */
final class NetworkRules {
    private NetworkRules() {}

    static List<Reason> problems(ClusterHosts hosts, ClusterState state, List<NetworkModule> modules) {
        List<Reason> problems = new ArrayList<>();
        modules.forEach(module -> problems.addAll(module.problems(state)));
        boolean enforced =
                modules.stream().anyMatch(module -> module.feature() == NetworkModule.Feature.NETWORK_POLICY);
        if (!enforced && !state.networkPolicies().all().isEmpty()) {
            problems.add(new Reason(
                    "NetworkPolicies are not enforced, because the module bowline-network-policy is not running on "
                            + hosts.hostName(hosts.spec().self()),
                    "Check the module on the Diagnostics page, or install a release that has it."));
        }
        for (Ingress ingress : state.ingresses().all()) {
            Traefik.checkClass(state, ingress).ifPresent(problems::add);
        }
        for (String address : hosts.spec().config().takenByHosts()) {
            problems.add(new Reason(
                    "The address pool contains " + address + ", which is the own address of a linked host",
                    "Remove that address from the pool in the cluster's settings. No Service gets it."));
        }
        for (Service service : state.services().all()) {
            checkLocalTraffic(hosts, state, service).ifPresent(problems::add);
        }
        return problems;
    }

    /** The holder passes traffic on only within the nodes' subnet. */
    private static Optional<Reason> checkLocalTraffic(ClusterHosts hosts, ClusterState state, Service service) {
        Optional<Peer> holder =
                hosts.reports().virtualIpHolders(hosts.spec()).stream().findFirst();
        if (holder.isEmpty() || !LoadBalancers.isLocal(service) || !LoadBalancers.isInAnotherNetwork(service)) {
            return Optional.empty();
        }
        List<String> nodes = LoadBalancers.nodesWithPods(service, state, hosts.lost());
        if (nodes.isEmpty() || nodes.contains(holder.get().name())) {
            return Optional.empty();
        }
        return Optional.of(new Reason(
                "The Service %s cannot be reached at %s. That address is in a second network of %s, which has none of its pods"
                        .formatted(
                                KubernetesObjects.fullName(service),
                                LoadBalancers.addressesOf(service).get(0),
                                hosts.hostName(holder.get())),
                "Set externalTrafficPolicy to Cluster, or run a pod on each control-plane node."));
    }
}
