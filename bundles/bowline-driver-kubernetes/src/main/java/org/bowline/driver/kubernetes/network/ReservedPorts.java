package org.bowline.driver.kubernetes.network;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.driver.kubernetes.model.NodeSpec;

/** The TCP ports that pods and Services must not take from a host. */
public final class ReservedPorts {
    private static final int SSH = 22;

    /** The API server, the kubelet and kube-proxy's health check. */
    private static final Set<Integer> KUBERNETES = Set.of(NodeSpec.API_PORT, NodeSpec.KUBELET_PORT, 10256);

    /** etcd, and the health and metrics endpoints of the other components. */
    private static final Set<Integer> INTERNAL = Set.of(2379, NodeSpec.ETCD_PEER_PORT, 10248, 10249, 10257, 10259);

    private ReservedPorts() {}

    /** Returns the ports that a load balancer cannot have at the virtual IP. */
    public static Set<Integer> atVirtualIp(HostFacts host) {
        Set<Integer> ports = new TreeSet<>(KUBERNETES);
        ports.add(host.uiPort());
        host.endpoints().forEach(endpoint -> ports.add(endpoint.port()));
        return ports;
    }

    /** Returns the ports that a load balancer cannot have in a cluster without a virtual IP. */
    public static Set<Integer> atNodeAddress(HostFacts host) {
        Set<Integer> ports = atVirtualIp(host);
        ports.add(SSH);
        return ports;
    }

    /**
     * Returns the ports that cannot be a {@code hostPort}, which applies to all addresses, even loopback.
     *
     * @param registry the address of the registry, such as {@code 127.0.0.1:5000}
     */
    public static Set<Integer> of(GroupView group, String registry) {
        Set<Integer> ports = new TreeSet<>(KUBERNETES);
        ports.addAll(INTERNAL);
        ports.add(SSH);
        group.members().forEach(member -> ports.add(member.facts().uiPort()));
        transports(group).forEach(endpoint -> ports.add(endpoint.port()));
        String port = registry.substring(registry.lastIndexOf(':') + 1);
        if (port.matches("\\d{1,5}")) {
            ports.add(Integer.valueOf(port));
        }
        return ports;
    }

    /** Returns the endpoints of all linked hosts. */
    public static List<Endpoint> transports(GroupView group) {
        return group.members().stream()
                .flatMap(member -> member.facts().endpoints().stream())
                .toList();
    }
}
