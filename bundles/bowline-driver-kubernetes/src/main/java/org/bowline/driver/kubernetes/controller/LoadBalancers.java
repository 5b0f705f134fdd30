package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostFacts;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Gives each Service of type LoadBalancer the virtual IP or, without one, the addresses of the nodes. kube-proxy
 * forwards the traffic. All Services share these addresses, so a port belongs to the Service that had it first.
 *
 * @param reservedPorts the TCP ports that a Service must not take from the hosts
 */
public record LoadBalancers(List<String> addresses, Set<Integer> reservedPorts) {
    private static final String CONDITION = "bowline.io/AddressAssigned";
    private static final Set<Integer> KUBERNETES_PORTS = Set.of(NodeSpec.API_PORT, NodeSpec.KUBELET_PORT, 10256);
    private static final int SSH_PORT = 22;

    /**
     * The desired status of a Service.
     *
     * @param conflict why the Service gets no address
     */
    record Allocation(Service service, List<String> addresses, Optional<String> conflict) {
        boolean isApplied() {
            return addresses.equals(addressesOf(service)) && conflict.equals(conflictOf(service));
        }
    }

    /** @param lost the nodes whose addresses are left out */
    public static LoadBalancers of(NodeSpec spec, List<Peer> lost, HostFacts host) {
        Set<Integer> reserved = new HashSet<>(KUBERNETES_PORTS);
        reserved.add(host.uiPort());
        host.endpoints().forEach(endpoint -> reserved.add(endpoint.port()));
        Optional<String> virtualIp = spec.config().virtualIp();
        if (virtualIp.isPresent()) {
            return new LoadBalancers(List.of(virtualIp.get()), reserved);
        }
        reserved.add(SSH_PORT);
        List<String> addresses = spec.nodes().stream()
                .filter(node -> !lost.contains(node) && !spec.isLeaving(node))
                .map(Peer::address)
                .filter(Subnet::isAddress)
                .toList();
        return new LoadBalancers(addresses, reserved);
    }

    /** Returns why a Service has no address, according to its status. */
    public static Optional<String> conflictOf(Service service) {
        if (!isManaged(service)) {
            return Optional.empty(); // the condition outlives a change of the Service's type
        }
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals(CONDITION)
                        && condition.getStatus().equals("False"))
                .map(Condition::getMessage)
                .findFirst();
    }

    /** Returns whether Bowline has given a Service its addresses. */
    public static boolean hasAddress(Service service) {
        return isManaged(service) && !addressesOf(service).isEmpty();
    }

    private static boolean isManaged(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType())
                && service.getSpec().getLoadBalancerClass() == null;
    }

    private static List<String> addressesOf(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .map(LoadBalancerIngress::getIp)
                .toList();
    }

    /** Returns who would have each port, such as {@code 80/TCP}, if there were only these Services. */
    public Map<String, String> portOwners(Collection<Service> services) {
        Map<String, String> owners = new HashMap<>();
        allocate(services, owners);
        return owners;
    }

    /** Allocates the ports, first to the Services that have an address, and then to the oldest. */
    List<Allocation> allocate(Collection<Service> services) {
        return allocate(services, new HashMap<>());
    }

    private List<Allocation> allocate(Collection<Service> services, Map<String, String> owners) {
        Comparator<Service> priority = Comparator.comparing(
                        (Service service) -> addressesOf(service).isEmpty())
                .thenComparing(service -> service.getMetadata().getCreationTimestamp())
                .thenComparing(KubernetesObjects::fullName);
        List<Service> managed = services.stream()
                .filter(LoadBalancers::isManaged)
                .sorted(priority)
                .toList();
        reservedPorts.forEach(port -> owners.put(port + "/TCP", "the hosts"));
        List<Allocation> allocations = new ArrayList<>();
        for (Service service : managed) {
            List<String> ports = service.getSpec().getPorts().stream()
                    .map(port -> port.getPort() + "/" + port.getProtocol())
                    .toList();
            Optional<String> conflict = ports.stream()
                    .filter(owners::containsKey)
                    .findFirst()
                    .map(port -> "Port " + port + " is already used by " + owners.get(port));
            if (conflict.isEmpty()) {
                ports.forEach(port -> owners.put(port, "the Service " + KubernetesObjects.fullName(service)));
            }
            allocations.add(new Allocation(service, conflict.isEmpty() ? addresses : List.of(), conflict));
        }
        return allocations;
    }

    void reconcile(ClusterState state, KubernetesClient api) throws IOException {
        List<Attempts.Step> updates = new ArrayList<>();
        for (Allocation allocation : allocate(state.services().all())) {
            if (!allocation.isApplied()) {
                updates.add(() -> ApiCalls.run(() -> apply(allocation, api)));
            }
        }
        Attempts.runAll(updates);
    }

    private static void apply(Allocation allocation, KubernetesClient api) {
        ObjectMeta cached = allocation.service().getMetadata();
        Service live = api.services()
                .inNamespace(cached.getNamespace())
                .withName(cached.getName())
                .get();
        if (live == null || !live.getMetadata().getResourceVersion().equals(cached.getResourceVersion())) {
            return; // its ports may have changed; the event starts another round
        }
        boolean assigned = allocation.conflict().isEmpty();
        List<Condition> conditions = live.getStatus().getConditions();
        conditions.removeIf(condition -> condition.getType().equals(CONDITION));
        conditions.add(new ConditionBuilder()
                .withType(CONDITION)
                .withStatus(assigned ? "True" : "False")
                .withReason(assigned ? "Assigned" : "PortInUse")
                .withMessage(allocation.conflict().orElse(""))
                .withLastTransitionTime(KubernetesObjects.now())
                .build());
        List<LoadBalancerIngress> ingress = allocation.addresses().stream()
                .map(ip -> new LoadBalancerIngressBuilder().withIp(ip).build())
                .toList();
        live.getStatus().setLoadBalancer(new LoadBalancerStatus(ingress));
        api.resource(live).updateStatus();
    }
}
