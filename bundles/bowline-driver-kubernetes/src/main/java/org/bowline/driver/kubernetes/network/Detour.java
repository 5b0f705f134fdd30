package org.bowline.driver.kubernetes.network;

import java.util.List;

/**
 * A port of a load balancer with {@code externalTrafficPolicy: Local}, whose pods are on another node than its address.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param node the address of a node with a ready pod
 * @param closing whether only the open TCP connections go there, because this node now has a pod itself
 */
public record Detour(String address, String protocol, int port, String node, boolean closing) {
    /**
     * Returns the rules for nftables. The node also needs the ICMP errors of path MTU discovery, which are addressed to
     * the load balancer. Each node ignores those about another node's connections; see also {@code detours.nft}.
     */
    List<String> rules(String device) {
        String copy = "dup to %s device \"%s\"".formatted(node, device);
        return List.of(
                "ip daddr %s %s dport %d %s%s drop"
                        .formatted(address, protocol, port, closing ? "tcp flags & syn == 0 " : "", copy),
                "ip daddr %s icmp type destination-unreachable icmp code frag-needed ip dscp set 11 %s"
                        .formatted(address, copy));
    }
}
