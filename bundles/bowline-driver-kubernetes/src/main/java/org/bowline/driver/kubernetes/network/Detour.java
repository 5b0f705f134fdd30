package org.bowline.driver.kubernetes.network;

/**
 * A port of a load balancer with {@code externalTrafficPolicy: Local}, whose pods are on another node than its address.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param node the address of a node with a ready pod
 * @param closing whether only the open TCP connections go there, because this node now has a pod itself
 */
public record Detour(String address, String protocol, int port, String node, boolean closing) {
    /** Returns the rule for nftables. */
    String rule(String device) {
        return "ip daddr %s %s dport %d %sdup to %s device \"%s\" drop"
                .formatted(address, protocol, port, closing ? "tcp flags & syn == 0 " : "", node, device);
    }
}
