package org.bowline.driver.kubernetes.api;

import io.fabric8.kubernetes.api.model.Service;
import java.util.Collection;
import java.util.Map;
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
         * Returns why a Service would get no address if only these existed, as a sentence by {@code namespace/name}.
         * Services without a creation time come last.
         */
        Map<String, String> conflicts(Collection<Service> services);
    }

    public NetworkOffer {
        reservedPorts = Set.copyOf(reservedPorts);
    }
}
