package org.bowline.driver.kubernetes.api;

import io.fabric8.kubernetes.api.model.Service;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the cluster's network can give to an application.
 *
 * @param reservedPorts the ports that a pod cannot have as a {@code hostPort}
 * @param enforcesPolicies whether the module for NetworkPolicies is running on this host
 */
public record NetworkOffer(Allocator loadBalancers, Set<Integer> reservedPorts, boolean enforcesPolicies) {
    /** Tries out the allocation of load balancers. It changes nothing, and does not block. */
    public interface Allocator {
        /**
         * Returns what each Service would get if only these existed, by {@code namespace/name}. Services without a
         * creation time come last.
         */
        Map<String, Outcome> preview(Collection<Service> services);
    }

    /**
     * What a Service would get.
     *
     * @param conflict why it would get no address, as a sentence
     * @param movesTo its new address, if it would have to leave its current one
     */
    public record Outcome(Optional<String> conflict, Optional<String> movesTo) {}

    public NetworkOffer {
        reservedPorts = Set.copyOf(reservedPorts);
    }
}
