package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoadBalancersTest {
    private static ObjectNode service(String name, int year, String protocol, int... ports) {
        ObjectNode service = JsonNodeFactory.instance.objectNode();
        service.putObject("metadata")
                .put("namespace", "shop")
                .put("name", name)
                .put("creationTimestamp", year + "-01-01T00:00:00Z");
        for (int port : ports) {
            service.withArray("/spec/ports").addObject().put("port", port).put("protocol", protocol);
        }
        return service;
    }

    @Test
    void aPortBelongsToTheOldestService() {
        JsonNode older = service("older", 2020, "TCP", 80);
        JsonNode newer = service("newer", 2021, "TCP", 443, 80);
        JsonNode newest = service("newest", 2022, "TCP", 443);

        Map<JsonNode, String> conflicts = LoadBalancers.conflicts(List.of(newest, newer, older), Set.of());

        assertThat(conflicts.get(older)).isEmpty();
        assertThat(conflicts.get(newer)).contains("80/TCP", "shop/older");
        assertThat(conflicts.get(newest))
                .as("a Service without an address reserves no port")
                .isEmpty();
    }

    @Test
    void aServiceThatHasAnAddressKeepsItsPort() {
        JsonNode older = service("older", 2020, "TCP", 80);
        ObjectNode serving = service("serving", 2021, "TCP", 80);
        serving.withArray("/status/loadBalancer/ingress").addObject().put("ip", "192.0.2.100");

        Map<JsonNode, String> conflicts = LoadBalancers.conflicts(List.of(older, serving), Set.of());

        assertThat(conflicts.get(serving)).isEmpty();
        assertThat(conflicts.get(older)).contains("shop/serving");
    }

    @Test
    void theTcpPortsOfTheHostsAreReserved() {
        JsonNode tcp = service("tcp", 2020, "TCP", 6443);
        JsonNode udp = service("udp", 2020, "UDP", 6443);

        Map<JsonNode, String> conflicts = LoadBalancers.conflicts(List.of(tcp, udp), Set.of(6443));

        assertThat(conflicts.get(tcp)).contains("6443/TCP");
        assertThat(conflicts.get(udp)).isEmpty();
    }

    @Test
    void servicesOfAnotherClassAreIgnored() {
        ObjectNode other = service("other", 2020, "TCP", 80);
        other.withObject("/spec").put("loadBalancerClass", "example.com/lb");
        JsonNode own = service("own", 2021, "TCP", 80);

        assertThat(LoadBalancers.conflicts(List.of(other, own), Set.of())).isEqualTo(Map.of(own, ""));
    }
}
