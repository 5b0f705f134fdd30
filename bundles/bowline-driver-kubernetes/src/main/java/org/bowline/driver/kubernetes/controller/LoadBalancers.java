package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PortStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostFacts;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.driver.kubernetes.network.ReservedPorts;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Gives each Service of type LoadBalancer an address, to which kube-proxy forwards the traffic. Services share the
 * addresses, so a port belongs to the Service that had it first. A Service that cannot have its ports at the default
 * addresses gets an address of the pool.
 *
 * @param addresses the default addresses: the virtual IP or, without one, those of the nodes
 * @param pool the addresses that a Service may ask for
 * @param spare the part of the pool that is in the nodes' subnet. Nothing is published in another network unasked
 * @param reservedPorts the TCP ports that a Service must not take from the hosts at the default addresses
 */
public record LoadBalancers(List<String> addresses, List<String> pool, List<String> spare, Set<Integer> reservedPorts) {
    private static final String CONDITION = "bowline.io/AddressAssigned";
    private static final String OTHER_NETWORK = "AssignedInAnotherNetwork"; // a reason of that condition

    /** @param port such as {@code 80/TCP} */
    private record Slot(List<String> addresses, String port) {}

    /**
     * The desired status of a Service.
     *
     * @param conflict why the Service gets no address
     */
    record Allocation(Service service, List<String> addresses, Optional<String> conflict) {
        boolean isApplied() {
            return addresses.equals(addressesOf(service))
                    && conflict.equals(conflictOf(service))
                    && (addresses.isEmpty() || assignedPorts(service).equals(portsOf(service)));
        }
    }

    /** Creates load balancers without a pool. */
    public LoadBalancers(List<String> addresses, Set<Integer> reservedPorts) {
        this(addresses, List.of(), List.of(), reservedPorts);
    }

    /**
     * Reads the subnet from this host's interface.
     *
     * @param lost the nodes whose addresses are left out
     */
    public static LoadBalancers of(NodeSpec spec, List<Peer> lost, HostFacts host) throws IOException {
        Optional<String> virtualIp = spec.config().virtualIp();
        if (virtualIp.isPresent()) {
            List<String> pool = spec.config().addressPool();
            Optional<Subnet> lan = pool.isEmpty()
                    ? Optional.empty()
                    : Lan.of(spec.self().address()).map(Lan::subnet);
            List<String> spare = pool.stream()
                    .filter(ip -> lan.isPresent() && lan.get().contains(ip))
                    .toList();
            return new LoadBalancers(List.of(virtualIp.get()), pool, spare, ReservedPorts.atVirtualIp(host));
        }
        List<String> addresses = spec.nodes().stream()
                .filter(node -> !lost.contains(node) && !spec.isLeaving(node))
                .map(Peer::address)
                .filter(Subnet::isAddress)
                .toList();
        return new LoadBalancers(addresses, ReservedPorts.atNodeAddress(host));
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

    /** Returns whether only the nodes with a pod of a Service accept its traffic from outside. */
    public static boolean isLocal(Service service) {
        return "Local".equals(service.getSpec().getExternalTrafficPolicy());
    }

    /** Returns whether a Service has an address outside the nodes' subnet, according to its status. */
    public static boolean isInAnotherNetwork(Service service) {
        return hasAddress(service)
                && service.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals(CONDITION)
                                && condition.getReason().equals(OTHER_NETWORK));
    }

    /** Returns the names of the nodes that have a ready pod of a Service, sorted. */
    public static List<String> nodesWithPods(Service service, ClusterState state, List<Peer> lost) {
        String namespace = service.getMetadata().getNamespace();
        return KubernetesObjects.readyPods(state, namespace, service.getSpec().getSelector(), lost).stream()
                .map(pod -> pod.getSpec().getNodeName())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the addresses in a Service's status. */
    public static List<String> addressesOf(Service service) {
        return statusEntries(service)
                .map(LoadBalancerIngress::getIp)
                .filter(Objects::nonNull) // another controller may report a host name instead
                .toList();
    }

    private static Stream<LoadBalancerIngress> statusEntries(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream());
    }

    /** See {@link NetworkOffer.Allocator}. */
    public Map<String, NetworkOffer.Outcome> preview(Collection<Service> services) {
        Map<String, NetworkOffer.Outcome> outcomes = new HashMap<>();
        for (Allocation allocation : allocate(services)) {
            List<String> current = addressesOf(allocation.service());
            boolean moves = !current.isEmpty() && Collections.disjoint(current, allocation.addresses());
            Optional<String> movesTo = moves ? allocation.addresses().stream().findFirst() : Optional.empty();
            outcomes.put(
                    KubernetesObjects.fullName(allocation.service()),
                    new NetworkOffer.Outcome(allocation.conflict(), movesTo));
        }
        return outcomes;
    }

    /**
     * Allocates the ports. No Service takes one that another can keep. The free ones go first to the Services that have
     * an address, and then to the oldest.
     */
    List<Allocation> allocate(Collection<Service> services) {
        Comparator<Service> priority = Comparator.comparing(
                        (Service service) -> keptAddresses(service).isEmpty())
                .thenComparing(
                        service -> service.getMetadata().getCreationTimestamp(),
                        Comparator.nullsLast(Comparator.naturalOrder()))
                .thenComparing(KubernetesObjects::fullName);
        List<Service> managed = services.stream()
                .filter(LoadBalancers::isManaged)
                .sorted(priority)
                .toList();
        Map<Slot, String> owners = new HashMap<>();
        reservedPorts.forEach(port -> owners.put(new Slot(addresses, port + "/TCP"), "the hosts"));
        for (Service service : managed) {
            keptSlots(service).forEach(slot -> owners.putIfAbsent(slot, ownerName(service)));
        }
        List<Allocation> allocations = new ArrayList<>();
        for (Service service : managed) {
            owners.values().removeIf(ownerName(service)::equals); // it takes them again unless it has to move
            Allocation allocation = allocate(service, owners);
            if (allocation.conflict().isEmpty()) {
                slots(service, allocation.addresses()).forEach(slot -> owners.put(slot, ownerName(service)));
            }
            allocations.add(allocation);
        }
        return allocations;
    }

    /** A Service that has to move must not displace one that is already at its new address. */
    private Optional<List<String>> keptAddresses(Service service) {
        return candidates(service).stream()
                .filter(candidate -> candidate.stream().anyMatch(addressesOf(service)::contains))
                .findFirst();
    }

    /** Returns the ports that a Service has, and still asks for. */
    private List<Slot> keptSlots(Service service) {
        return keptAddresses(service).stream()
                .flatMap(kept -> slots(service, kept).stream())
                .filter(slot -> assignedPorts(service).contains(slot.port()))
                .toList();
    }

    private static String ownerName(Service service) {
        return "the Service " + KubernetesObjects.fullName(service);
    }

    private Allocation allocate(Service service, Map<Slot, String> owners) {
        List<List<String>> candidates = candidates(service);
        if (candidates.isEmpty()) {
            String why = "The address " + DisplayName.sanitise(requestOf(service), 50)
                    + " is neither the virtual IP nor in the cluster's address pool";
            return new Allocation(service, List.of(), Optional.of(why));
        }
        for (List<String> candidate : candidates) {
            if (slots(service, candidate).stream().noneMatch(owners::containsKey)) {
                return new Allocation(service, candidate, Optional.empty());
            }
        }
        Slot taken = slots(service, candidates.get(0)).stream()
                .filter(owners::containsKey)
                .findFirst()
                .orElseThrow();
        return new Allocation(
                service, List.of(), Optional.of("Port " + taken.port() + " is already used by " + owners.get(taken)));
    }

    /** Returns the alternatives in order of preference. A Service stays at its address while it can. */
    private List<List<String>> candidates(Service service) {
        String requested = requestOf(service);
        if (requested.isEmpty()) {
            Stream<List<String>> current =
                    addressesOf(service).stream().filter(spare::contains).map(List::of);
            return Stream.concat(
                            Stream.concat(current, Stream.of(addresses)),
                            spare.stream().map(List::of))
                    .toList();
        }
        if (addresses.contains(requested)) {
            return List.of(addresses);
        }
        return pool.contains(requested) ? List.of(List.of(requested)) : List.of();
    }

    private static String requestOf(Service service) {
        return Objects.requireNonNullElse(service.getSpec().getLoadBalancerIP(), "");
    }

    private static List<Slot> slots(Service service, List<String> addresses) {
        return portsOf(service).stream().map(port -> new Slot(addresses, port)).toList();
    }

    private static List<String> portsOf(Service service) {
        return service.getSpec().getPorts().stream()
                .map(port -> port.getPort() + "/" + port.getProtocol())
                .toList();
    }

    /** Returns the ports in a Service's status, which are the same at each address. */
    private static List<String> assignedPorts(Service service) {
        return statusEntries(service)
                .limit(1)
                .flatMap(entry -> entry.getPorts().stream())
                .map(port -> port.getPort() + "/" + port.getProtocol())
                .toList();
    }

    /** @param nodes the address of each node by its name */
    void reconcile(ClusterState state, Map<String, String> nodes, KubernetesClient api) throws IOException {
        List<Attempts.Step> updates = new ArrayList<>();
        for (Allocation allocated : allocate(state.services().all())) {
            Allocation allocation = withoutIdleNodes(allocated, state, nodes);
            if (!allocation.isApplied()) {
                updates.add(() -> ApiCalls.run(() -> apply(allocation, api)));
            }
        }
        Attempts.runAll(updates);
    }

    /** Without a virtual IP, a Service for local traffic is listed only at the nodes that accept it, if any do. */
    static Allocation withoutIdleNodes(Allocation allocation, ClusterState state, Map<String, String> nodes) {
        if (!isLocal(allocation.service())) {
            return allocation;
        }
        List<String> serving = nodesWithPods(allocation.service(), state, List.of()).stream()
                .map(name -> nodes.getOrDefault(name, ""))
                .filter(allocation.addresses()::contains)
                .toList();
        return serving.isEmpty() ? allocation : new Allocation(allocation.service(), serving, allocation.conflict());
    }

    private void apply(Allocation allocation, KubernetesClient api) {
        ObjectMeta cached = allocation.service().getMetadata();
        Service live = api.services()
                .inNamespace(cached.getNamespace())
                .withName(cached.getName())
                .get();
        if (live == null || !live.getMetadata().getResourceVersion().equals(cached.getResourceVersion())) {
            return; // its ports may have changed; the event starts another round
        }
        boolean assigned = allocation.conflict().isEmpty();
        boolean otherNetwork = allocation.addresses().stream().anyMatch(ip -> pool.contains(ip) && !spare.contains(ip));
        String reason = assigned ? "Assigned" : "Unavailable";
        List<Condition> conditions = live.getStatus().getConditions();
        conditions.removeIf(condition -> condition.getType().equals(CONDITION));
        conditions.add(new ConditionBuilder()
                .withType(CONDITION)
                .withStatus(assigned ? "True" : "False")
                .withReason(otherNetwork ? OTHER_NETWORK : reason)
                .withMessage(allocation.conflict().orElse(""))
                .withLastTransitionTime(KubernetesObjects.now())
                .build());
        List<PortStatus> ports = live.getSpec().getPorts().stream()
                .map(port -> new PortStatus(null, port.getPort(), port.getProtocol()))
                .toList();
        List<LoadBalancerIngress> ingress = allocation.addresses().stream()
                .map(ip -> new LoadBalancerIngressBuilder()
                        .withIp(ip)
                        .withPorts(ports)
                        .build())
                .toList();
        live.getStatus().setLoadBalancer(new LoadBalancerStatus(ingress));
        api.resource(live).updateStatus();
    }
}
