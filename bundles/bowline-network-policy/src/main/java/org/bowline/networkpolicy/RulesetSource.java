package org.bowline.networkpolicy;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides this node's ruleset. A control-plane node compiles it from its cache, and offers it to the other nodes,
 * which fetch it with the protocol {@code network-policy/1} when its digest changes.
 *
 * <p>{@link #serve} and {@link #offer} are thread-safe. The other methods are confined to one thread.
 */
final class RulesetSource {
    static final String PROTOCOL = "network-policy/1";

    private static final Logger LOG = LoggerFactory.getLogger(RulesetSource.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LIST_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_RULESET = 8 << 20; // bytes

    private final KubernetesAccess kubernetes;
    private final NetworkAccess network;
    private final Rpc rpc;
    private volatile @Nullable Offer offer;
    private final Backoff listings = new Backoff(System::nanoTime, LIST_INTERVAL, LIST_INTERVAL);
    private List<?> inputs = List.of();
    private Optional<Delivery> fetched = Optional.empty();

    private enum Operation {
        FETCH
    }

    private record Offer(Ruleset ruleset, String digest, boolean knowsPods) {}

    /**
     * @param digest identifies the rulesets of all nodes
     * @param knowsPods false if the cache is full. The ruleset then closes all namespaces that have policies
     */
    record Delivery(String digest, String ruleset, boolean knowsPods) {}

    RulesetSource(KubernetesAccess kubernetes, NetworkAccess network, Peers peers) {
        this.kubernetes = kubernetes;
        this.network = network;
        rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RULESET);
    }

    /** Returns the digest of what this node offers, or an empty string if it has no current cache. */
    String offer() {
        Offer now = offer;
        return now == null ? "" : now.digest();
    }

    /** Compiles the cached objects if they have changed. */
    void update() throws IOException {
        try {
            ClusterState state = kubernetes.state();
            if (state.isStale()) {
                withdraw();
            } else {
                compile(state, network.gateways());
            }
        } catch (RefusedException e) {
            LOG.trace("This node has no cached objects", e);
            if (e.refusal().equals(KubernetesRefusals.CACHE_FULL)) {
                compileWithoutPods();
            } else {
                withdraw();
            }
        }
    }

    private void compile(ClusterState state, Map<String, String> gateways) {
        List<?> next = List.of(state.networkPolicies(), state.pods(), state.namespaces(), gateways);
        if (!next.equals(inputs)) {
            publish(RulesetCompiler.compile(state, gateways), true);
            inputs = next;
        }
    }

    /** Lets a node that has just booted start the pods of the namespaces without policies. */
    private void compileWithoutPods() throws IOException {
        if (listings.isDue()) {
            listings.pauseFor(LIST_INTERVAL);
            withdraw();
            KubernetesClient api = kubernetes.api();
            Map<List<?>, NetworkPolicy> examples = new HashMap<>(); // only their namespaces and types matter
            ApiCalls.forEach(api.network().v1().networkPolicies().inAnyNamespace(), policy -> {
                policy.setSpec(new NetworkPolicySpecBuilder()
                        .withPolicyTypes(policy.getSpec().getPolicyTypes())
                        .build());
                examples.putIfAbsent(List.of(policy.getMetadata().getNamespace(), policy.getSpec()), policy);
            });
            publish(RulesetCompiler.compile(ClusterState.of(examples.values()), Map.of()), false);
        }
    }

    private void publish(Ruleset ruleset, boolean knowsPods) {
        offer = new Offer(ruleset, ruleset.digest(), knowsPods);
    }

    void withdraw() {
        offer = null;
        inputs = List.of();
    }

    /**
     * Returns this node's current ruleset. May block on other nodes.
     *
     * @param offers the digest that each other control-plane node offers, in order of preference
     * @throws IOException if no node provides one
     */
    Delivery current(HostId self, Map<HostId, String> offers) throws IOException {
        if (offer != null) {
            fetched = Optional.empty();
            return deliver(self);
        }
        IOException failure = new IOException("no control-plane node has the cluster's current objects");
        for (Map.Entry<HostId, String> other : offers.entrySet()) {
            try {
                if (fetched.filter(last -> last.digest().equals(other.getValue()))
                        .isEmpty()) {
                    fetched = Optional.of(rpc.call(other.getKey(), Operation.FETCH, "", Delivery.class));
                }
                return fetched.orElseThrow();
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    void serve(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> switch (request.operation(Operation.class)) {
            case FETCH -> deliver(client);
        });
    }

    private Delivery deliver(HostId host) throws IOException {
        KubernetesAccess.Node node = kubernetes.nodes().stream()
                .filter(one -> one.host().equals(host))
                .findFirst()
                .orElseThrow(() -> new IOException("the host is not in the cluster"));
        Offer now = offer;
        if (now == null) {
            throw new IOException("the node's cache is out of date");
        }
        return new Delivery(now.digest(), now.ruleset().forNode(node.name()), now.knowsPods());
    }
}
