package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeRulesTest {
    static KubernetesManifest bundle(String version, String etcd) {
        KubernetesManifest.Program program = new KubernetesManifest.Program(1, "0".repeat(64));
        return new KubernetesManifest(
                version,
                "amd64",
                Map.of("etcd", etcd),
                KubernetesManifest.REQUIRED.stream().collect(Collectors.toMap(name -> name, name -> program)),
                "registry.k8s.io/pause:1",
                "registry.k8s.io/coredns:1",
                "");
    }

    @ParameterizedTest
    @CsvSource({
        // Kubernetes, etcd, workers first, unfinished, allowed
        "1.35.0, 3.5.9, false, false, true",
        "1.34.1, 3.5.1, false, false, true",
        "1.34.9, 3.5.9, true, false, true",
        "1.35.0, 3.5.9, true, false, false",
        "1.36.0, 3.5.9, false, false, false",
        "1.34.3, 3.7.0, false, false, false",
        "1.33.4, 3.5.9, false, false, false",
        "1.34.3, 3.4.0, false, false, false",
        "1.33.4, 3.5.9, false, true, true",
        "1.33.4, 3.4.0, false, true, false",
        "1.35.0, 3.5.9, false, true, false",
        "1.32.0, 3.5.9, false, true, false"
    })
    void theVersionSkewPolicyIsEnforced(
            String version, String etcd, boolean workersFirst, boolean unfinished, boolean allowed) {
        assertThat(UpgradeRules.problem(
                                bundle("1.34.3", "3.5.9"),
                                bundle(version, etcd),
                                workersFirst,
                                unfinished ? List.of(NodeRole.WORKER) : List.of())
                        .isEmpty())
                .isEqualTo(allowed);
    }

    @Test
    void halfOfFourMembersAreNoQuorum() throws IOException {
        TestCluster cluster = new TestCluster();
        Peer fourth = new Peer(new HostId("e".repeat(HostId.LENGTH)), "e", "192.0.2.5", NodeRole.CONTROL_PLANE, 4);
        cluster.nodes.add(fourth);

        assertThat(UpgradeRules.restartCostsQuorum(cluster.spec(FIRST), List.of(FIRST, SECOND, THIRD)))
                .isTrue();
        assertThat(UpgradeRules.restartCostsQuorum(cluster.spec(FIRST), List.of(SECOND, THIRD, fourth)))
                .isFalse();
    }

    @Test
    void etcdCanBeRolledBackWhileAMemberHasNotBeenUpgraded() {
        List<NodeRole> pending = List.of(NodeRole.CONTROL_PLANE);

        assertThat(UpgradeRules.problem(bundle("1.35.0", "3.6.0"), bundle("1.34.3", "3.5.9"), false, pending))
                .isEmpty();
    }

    @Test
    void aSkippedVersionIsNamed() {
        assertThat(UpgradeRules.problem(bundle("1.33.4", "3.5.9"), bundle("1.35.0", "3.5.9"), false, List.of())
                        .orElseThrow())
                .contains("1.34");
    }

    @Test
    void anUnfinishedPatchUpgradeCanBeRolledBack() {
        List<NodeRole> pending = List.of(NodeRole.WORKER);

        assertThat(UpgradeRules.problem(bundle("1.34.4", "3.5.9"), bundle("1.34.3", "3.5.9"), false, pending))
                .isEmpty();
    }

    @Test
    void etcdLeavesItsFifthMinorVersionOnlyFromALatePatch() {
        KubernetesManifest next = bundle("1.34.3", "3.6.5");

        assertThat(UpgradeRules.problem(bundle("1.34.3", "3.5.25"), next, false, List.of())
                        .orElseThrow())
                .contains("3.5.26");
        assertThat(UpgradeRules.problem(bundle("1.34.3", "3.5.26"), next, false, List.of()))
                .isEmpty();
    }

    @Test
    void thePlanNamesEachComponentAndWhatCannotBeUndone() {
        KubernetesManifest from = bundle("1.34.3", "3.4.23");
        Map<String, KubernetesManifest.Program> programs = new HashMap<>(from.programs());
        programs.put("containerd", new KubernetesManifest.Program(2, "1".repeat(64)));
        KubernetesManifest to = new KubernetesManifest(
                "1.34.3", "amd64", Map.of("etcd", "3.5.16"), programs, from.pauseImage(), from.dnsImage(), "");

        assertThat(new BundleChange(from, to).components())
                .isEqualTo("It changes containerd to another build, etcd from 3.4.23 to 3.5.16");
        assertThat(new BundleChange(from, to).warnings())
                .singleElement()
                .asString()
                .contains("cannot return to 3.4.23");
        assertThat(new BundleChange(from, bundle("1.35.0", "3.4.23")).warnings())
                .singleElement()
                .asString()
                .contains("cannot return to 1.34.3");
        assertThat(new BundleChange(from, bundle("1.34.4", "3.4.24")).warnings())
                .isEmpty();
    }
}
