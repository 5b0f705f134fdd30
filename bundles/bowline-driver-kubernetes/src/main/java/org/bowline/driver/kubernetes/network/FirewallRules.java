package org.bowline.driver.kubernetes.network;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Endpoint;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.Templates;

/**
 * The rules that keep a node from becoming a router, and keep pods away from etcd and from Bowline's transports. They
 * are part of the table {@code ip bowline}.
 *
 * @param transports the endpoints of all linked hosts
 * @param poolDevices the interface that is in the subnet of each address of the pool, if this host has one
 */
record FirewallRules(
        NodeSpec spec, Lan lan, Forwarding forwarding, List<Endpoint> transports, Map<String, String> poolDevices) {

    /** Returns input for {@code nft -f}. */
    String text() {
        ClusterConfig config = spec.config();
        Map<String, Object> values = new HashMap<>();
        values.put("bridge", Forwarding.quote(PodNetwork.BRIDGE));
        values.put("remaining", Forwarding.REMAINING_TABLE);
        values.put("device", lan.device());
        values.put("podRange", config.pods());
        values.put("serviceRange", config.services());
        values.put("podSubnet", config.podSubnet(spec.self()));
        values.put("gateway", config.gateway(spec.self()));
        values.put("hosts", String.join(", ", hosts()));
        values.put(
                "privatePorts",
                Stream.concat(
                                Stream.of(NodeSpec.ETCD_PEER_PORT),
                                transports.stream().map(Endpoint::port))
                        .distinct()
                        .sorted()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ")));
        values.put("closeOtherNetworks", closeOtherNetworks());
        values.put("closePool", closePool());
        values.put("otherForwarding", String.join("\n", forwarding.rules()));
        return Templates.render("firewall.nft", values);
    }

    private Set<String> hosts() {
        Set<String> addresses = new TreeSet<>(spec.config().floatingAddresses());
        transports.forEach(endpoint -> addresses.add(endpoint.ip()));
        for (Peer node : spec.nodes()) {
            addresses.add(node.address());
            addresses.add(spec.config().gateway(node));
        }
        addresses.removeIf(address -> !Subnet.isAddress(address));
        return addresses;
    }

    /** kube-proxy serves an address on every interface, but one in a second network is only for that network. */
    private String closeOtherNetworks() {
        return spec.config().addressPool().stream()
                .filter(address -> !lan.subnet().contains(address))
                .map(address -> Optional.ofNullable(poolDevices.get(address))
                                .map(device -> "iifname != " + Forwarding.quote(device) + " ")
                                .orElse("")
                        + "ip daddr " + address + " drop")
                .collect(Collectors.joining("\n"));
    }

    /** The holder of the pool does not offer its own ports there. */
    private String closePool() {
        List<String> pool = spec.config().addressPool();
        return pool.isEmpty()
                ? ""
                : "ip daddr { %s } meta l4proto != icmp ct state new drop".formatted(String.join(", ", pool));
    }
}
