package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeClientsTest {
    @Test
    void kubeProxyIsHealthyOnlyOnceItHasWrittenItsRules() {
        assertThat(NodeClients.proxyProblem("{\"healthy\":true}")).isPresent();
        assertThat(NodeClients.proxyProblem("{\"healthy\":true,\"status\":{\"IPv6\":{\"healthy\":true}}}"))
                .isPresent();
        assertThat(NodeClients.proxyProblem("{\"healthy\":true,\"status\":{\"IPv4\":{\"healthy\":true}}}"))
                .isEmpty();
    }
}
