package org.bowline.driver.kubernetes.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.ClusterParameter;

/**
 * The parameters of a cluster.
 *
 * @param addressPool further addresses for load balancers, which the holder of the virtual IP has too
 * @param takenByHosts the addresses that are left out of the pool, because a renumbered or restored host has them
 * @param pods the pod range, of which each node gets a /24
 * @param controlPlaneWorkloads whether ordinary pods are scheduled on control-plane nodes
 */
public record ClusterConfig(
        Optional<String> virtualIp,
        List<String> addressPool,
        List<String> takenByHosts,
        Subnet pods,
        Subnet services,
        boolean controlPlaneWorkloads,
        ComponentFlags flags) {
    static final RefusalType INVALID = RefusalType.of(
            "parameter-invalid", 400, "A cluster parameter is not valid", "Correct the value and try again.");

    private static final String VIRTUAL_IP = "virtual-ip";
    private static final String POD_RANGE = "pod-range";
    private static final String SERVICE_RANGE = "service-range";
    private static final String WORKLOADS = "control-plane-workloads";
    private static final int NODE_PREFIX = 24;

    /** Returns the form. The default ranges are the first candidates that do not overlap the given networks. */
    public static List<ClusterParameter> form(Collection<Subnet> used) {
        Stream<ClusterParameter> common = Stream.of(
                new ClusterParameter(
                        VIRTUAL_IP,
                        "Virtual IP",
                        "Optional. An unused address in the hosts' subnet for your applications, the Local UI and the"
                                + " Kubernetes API. It moves to another control-plane node if a host fails.",
                        false,
                        "",
                        true),
                new ClusterParameter(
                        AddressPool.PARAMETER,
                        "Address pool",
                        "More unused addresses for load balancers, such as 192.0.2.10-192.0.2.19. They may be in a second"
                                + " network of the control-plane nodes. Optional.",
                        false,
                        "",
                        true),
                new ClusterParameter(
                        POD_RANGE,
                        "Pod range",
                        "The addresses of pods. The range must not be used anywhere else at the site.",
                        false,
                        firstFree(used, "10.244.0.0", "172.28.0.0", "100.96.0.0", "198.18.0.0"),
                        false),
                new ClusterParameter(
                        SERVICE_RANGE,
                        "Service range",
                        "The addresses of Services. The range must not be used anywhere else at the site.",
                        false,
                        firstFree(used, "10.96.0.0", "172.29.0.0", "100.97.0.0", "198.19.0.0"),
                        false),
                new ClusterParameter(WORKLOADS, "Run workloads on control-plane nodes", "", true, "true", true));
        return Stream.concat(common, ComponentFlags.form().stream()).toList();
    }

    private static String firstFree(Collection<Subnet> used, String... candidates) {
        return Stream.of(candidates)
                .map(address -> Subnet.of(address, 16))
                .filter(range -> used.stream().noneMatch(range::overlaps))
                .map(Subnet::toString)
                .findFirst()
                .orElse("");
    }

    /** @throws RefusedException {@code parameter-invalid}, naming the parameter */
    public static ClusterConfig parse(Map<String, String> values) throws RefusedException {
        Optional<String> virtualIp = Optional.ofNullable(values.get(VIRTUAL_IP)).filter(ip -> !ip.isEmpty());
        if (!virtualIp.map(Subnet::isAddress).orElse(true)) {
            throw new RefusedException(INVALID, "The virtual IP must be an IPv4 address, not " + virtualIp.get());
        }
        Subnet pods = range(values, POD_RANGE, 8, 22);
        Subnet services = range(values, SERVICE_RANGE, 12, 24);
        if (pods.overlaps(services)) {
            throw new RefusedException(INVALID, "The pod range " + pods + " overlaps the service range " + services);
        }
        List<String> pool = AddressPool.parse(values.getOrDefault(AddressPool.PARAMETER, ""));
        if (!pool.isEmpty() && virtualIp.isEmpty()) {
            throw AddressPool.invalid("needs a virtual IP, because it moves between the hosts with that address");
        }
        for (String address : pool) {
            if (virtualIp.equals(Optional.of(address)) || pods.contains(address) || services.contains(address)) {
                throw AddressPool.invalid(
                        "has " + address + ", which is the virtual IP or in the pod or service range");
            }
        }
        return new ClusterConfig(
                virtualIp,
                pool,
                List.of(),
                pods,
                services,
                !"false".equals(values.get(WORKLOADS)),
                ComponentFlags.parse(values));
    }

    private static Subnet range(Map<String, String> values, String name, int min, int max) throws RefusedException {
        String value = values.getOrDefault(name, "");
        return Subnet.parse(value)
                .filter(range -> range.prefix() >= min && range.prefix() <= max)
                .filter(range -> Stream.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
                        .noneMatch(
                                reserved -> Subnet.parse(reserved).orElseThrow().overlaps(range)))
                .orElseThrow(() -> new RefusedException(
                        INVALID,
                        "%s must be a unicast IPv4 network from /%d to /%d, such as 10.200.0.0/16, not '%s'"
                                .formatted(name, min, max, value)));
    }

    /** Removes the hosts' own addresses from the pool, whose rules would lock out their users. */
    public ClusterConfig withoutHosts(Set<String> hostAddresses) {
        List<String> free =
                addressPool.stream().filter(ip -> !hostAddresses.contains(ip)).toList();
        List<String> taken =
                addressPool.stream().filter(hostAddresses::contains).toList();
        return new ClusterConfig(virtualIp, free, taken, pods, services, controlPlaneWorkloads, flags);
    }

    /** Returns the virtual IP, followed by the pool. */
    public List<String> floatingAddresses() {
        return Stream.concat(virtualIp.stream(), addressPool.stream()).toList();
    }

    /** Returns a node's part of the pod range. It is outside the range if the cluster has too many nodes. */
    public Subnet podSubnet(Peer node) {
        return new Subnet(pods.base() + ((long) node.number() << (32 - NODE_PREFIX)), NODE_PREFIX);
    }

    /** Returns the address of a node's pod bridge. Unlike the host's address, it never changes. */
    public String gateway(Peer node) {
        return podSubnet(node).address(1);
    }

    /** Returns the cluster IP of the {@code kubernetes} Service. */
    public String apiAddress() {
        return services.address(1);
    }

    public String dnsAddress() {
        return services.address(10);
    }
}
