package org.bowline.networkpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

/** {@code NetworkPolicyLongIT} tests what the rules allow. */
class RulesetCompilerTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<HasMetadata> objects = new ArrayList<>();

    private void addPod(String name, String spec, String status) {
        objects.add(YAML.unmarshal("""
                ---
                metadata: {name: %1$s, namespace: shop, uid: uid-%1$s, labels: {app: %1$s}}
                spec: {nodeName: a, %2$s}
                status: {%3$s}""".formatted(name, spec, status), Pod.class));
    }

    private void protectDatabase(String ingress) {
        objects.add(YAML.unmarshal("""
                ---
                metadata: {name: db, namespace: shop}
                spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress], ingress: [%s]}""".formatted(ingress), NetworkPolicy.class));
    }

    private String compile() {
        return RulesetCompiler.compile(
                        ClusterState.of(objects), Map.of("192.0.2.1", "10.244.0.1", "192.0.2.2", "10.244.1.1"))
                .forNode("a");
    }

    @Test
    void withoutPoliciesThereIsNoTable() {
        addPod("db", "", "podIP: 10.244.0.2");

        assertThat(compile()).isEqualTo("# pod uid-db - 0 0\n" + Ruleset.CLEAR);
    }

    @Test
    void aSelectedPodIsListedBeforeItHasAnAddress() {
        addPod("db", "", "phase: Pending");
        protectDatabase("");

        assertThat(compile().lines()).contains("# pod uid-db - 1 0", "# namespace shop 1 0");
    }

    @Test
    void onlyTheCertainAddressesOfRunningPodsGetRights() {
        addPod("db", "", "podIP: 10.244.0.2");
        addPod("finished", "", "podIP: 10.244.0.3, phase: Succeeded");
        addPod("host", "hostNetwork: true", "podIP: 192.0.2.1");
        addPod("old", "", "podIP: 10.244.0.4");
        addPod("new", "", "podIP: 10.244.0.4");
        addPod("forged", "", "podIP: '10.244.0.5 }; flush ruleset'");
        protectDatabase("{from: [{podSelector: {}}]}");

        assertThat(compile())
                .contains("elements = { 10.244.0.2 }", "# pod uid-new - 0 0")
                .doesNotContain("10.244.0.3", "192.0.2.1", "10.244.0.4", "flush");
    }

    @Test
    void aRuleWhosePeersOrPortsDoNotExistAllowsNothing() {
        addPod("db", "", "podIP: 10.244.0.2");
        protectDatabase(
                "{from: [{podSelector: {matchLabels: {app: web}}}, {ipBlock: {cidr: '::/0'}}]}, {ports: [{port: http, protocol: TCP}]}");

        assertThat(compile()).contains("chain policy-0 {\n}");
    }

    @Test
    void aBlockWithANodeContainsItsGateway() {
        addPod("db", "", "podIP: 10.244.0.2");
        protectDatabase("{from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.1/32]}}]}");

        assertThat(compile()).contains("{ 10.244.1.1, 192.0.2.0, 192.0.2.2-192.0.2.255 }");
    }
}
