package org.bowline.driver.kubernetes.network;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Endpoint;
import org.bowline.driver.kubernetes.model.NodeSpec;

/** The ports that a pod must not take from its host. A {@code hostPort} applies to all addresses, even loopback. */
public final class ReservedPorts {
    /** SSH, and the components of Kubernetes. */
    private static final Set<Integer> FIXED = Set.of(
            22,
            2379,
            NodeSpec.ETCD_PEER_PORT,
            NodeSpec.API_PORT,
            10248,
            10249,
            NodeSpec.KUBELET_PORT,
            10256,
            10257,
            10259);

    private ReservedPorts() {}

    /** @param registry the address of the registry, such as {@code 127.0.0.1:5000} */
    public static Set<Integer> of(GroupView group, String registry) {
        Set<Integer> ports = new TreeSet<>(FIXED);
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
