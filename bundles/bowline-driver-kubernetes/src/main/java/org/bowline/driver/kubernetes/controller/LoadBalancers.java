package org.bowline.driver.kubernetes.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.bowline.driver.kubernetes.client.KubernetesObjects;

/**
 * Gives each Service of type LoadBalancer the virtual IP or, without one, the addresses of the nodes. kube-proxy
 * forwards the traffic. All Services share these addresses, so a port belongs to the Service that had it first.
 */
public final class LoadBalancers {
    /** The type of the condition that explains why a Service has no address. */
    public static final String CONDITION = "bowline.io/AddressAssigned";

    private LoadBalancers() {}

    /** @param reserved the TCP ports that a Service must not take from the hosts */
    static void reconcile(JsonClient api, List<String> addresses, Set<Integer> reserved) throws IOException {
        List<JsonNode> services = new ArrayList<>();
        api.forEach(KubernetesObjects.SERVICES + "?fieldSelector=spec.type%3DLoadBalancer", services::add);
        for (Map.Entry<JsonNode, String> result : conflicts(services, reserved).entrySet()) {
            JsonNode service = result.getKey();
            String conflict = result.getValue();
            List<String> desired = conflict.isEmpty() ? addresses : List.of();
            if (!service.at("/status/loadBalancer/ingress")
                            .findValuesAsText("ip")
                            .equals(desired)
                    || !KubernetesObjects.condition(service, CONDITION)
                            .path("message")
                            .asText()
                            .equals(conflict)) {
                Object condition = KubernetesObjects.newCondition(
                        CONDITION,
                        conflict.isEmpty() ? "True" : "False",
                        conflict.isEmpty() ? "Assigned" : "PortInUse",
                        conflict);
                Object ingress = desired.stream().map(ip -> Map.of("ip", ip)).toList();
                api.patch(
                        KubernetesObjects.path(KubernetesObjects.SERVICES, service) + "/status",
                        Map.of(
                                "status",
                                Map.of("loadBalancer", Map.of("ingress", ingress), "conditions", List.of(condition))));
            }
        }
    }

    /**
     * Returns why each Service cannot get an address, or an empty string if it can. Ignores other load balancer
     * classes.
     */
    static Map<JsonNode, String> conflicts(List<JsonNode> services, Set<Integer> reserved) {
        Map<String, String> owners = new HashMap<>();
        reserved.forEach(port -> owners.put(port + "/TCP", "the hosts"));
        Map<JsonNode, String> conflicts = new LinkedHashMap<>();
        services.stream()
                .filter(service -> service.at("/spec/loadBalancerClass").isMissingNode())
                .sorted(Comparator.comparing((JsonNode service) ->
                                service.at("/status/loadBalancer/ingress").isEmpty())
                        .thenComparing(service ->
                                service.at("/metadata/creationTimestamp").asText()))
                .forEach(service -> {
                    List<String> ports = service.at("/spec/ports")
                            .valueStream()
                            .map(port -> port.path("port").asText() + "/"
                                    + port.path("protocol").asText())
                            .toList();
                    Optional<String> taken =
                            ports.stream().filter(owners::containsKey).findFirst();
                    conflicts.put(
                            service,
                            taken.map(port -> "Port " + port + " is already used by " + owners.get(port))
                                    .orElse(""));
                    if (taken.isEmpty()) {
                        ports.forEach(port -> owners.put(port, "the Service " + KubernetesObjects.fullName(service)));
                    }
                });
        return conflicts;
    }
}
