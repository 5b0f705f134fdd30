package org.bowline.networkpolicy;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Locale;

/**
 * The two kinds of rules. They match a connection's entry in the kernel's table instead of a packet's header, so they
 * see the pod behind a Service, and apply to the packets of both directions.
 */
enum Direction {
    INGRESS("Ingress", Direction.SERVER, Direction.CLIENT),
    EGRESS("Egress", Direction.CLIENT, Direction.SERVER);

    /** The expression for the address that has opened a connection. */
    static final String CLIENT = "ct original ip saddr";

    /** The expression for the address that responds. */
    static final String SERVER = "ct reply ip saddr";

    private final String policyType;
    private final String subject;
    private final String peer;

    /** A rule of either direction. An empty list matches everything. */
    record Rule(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {}

    Direction(String policyType, String subject, String peer) {
        this.policyType = policyType;
        this.subject = subject;
        this.peer = peer;
    }

    /** Returns the expression for the address of the pod that a policy selects. */
    String subject() {
        return subject;
    }

    /** Returns the expression for the other end's address. */
    String peer() {
        return peer;
    }

    /** Returns whether a policy isolates its pods in this direction. The API server always fills in the types. */
    boolean appliesTo(NetworkPolicy policy) {
        return policy.getSpec().getPolicyTypes().contains(policyType);
    }

    List<Rule> rulesOf(NetworkPolicy policy) {
        return this == INGRESS
                ? policy.getSpec().getIngress().stream()
                        .map(rule -> new Rule(rule.getFrom(), rule.getPorts()))
                        .toList()
                : policy.getSpec().getEgress().stream()
                        .map(rule -> new Rule(rule.getTo(), rule.getPorts()))
                        .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
