package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.object;
import static org.bowline.applications.Fixtures.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;

class ClusterSnapshotTest {
    @Test
    void aProvisioningFailureIsTheCauseUntilTheClaimIsBound() {
        assertThat(causeWithClaim("Pending")).contains("shop/rows", "Read-only file system");
        assertThat(causeWithClaim("Bound")).isEqualTo("The pod db-0 is not ready");
    }

    @Test
    void aStoppedVolumeIsBlamedOnlyForItsOwnPods() {
        assertThat(causeWhileStopped("shop/rows")).isEqualTo("The disk is full");
        assertThat(causeWhileStopped("other/rows")).contains("137");
    }

    private static String causeWithClaim(String phase) {
        Pod pod = object(Pod.class, """
                metadata: {namespace: shop, name: db-0}
                spec: {volumes: [{persistentVolumeClaim: {claimName: rows}}]}
                """);
        PersistentVolumeClaim claim = object(PersistentVolumeClaim.class, """
                metadata: {namespace: shop, name: rows, annotations: {%s: Read-only file system}}
                status: {phase: %s}
                """.formatted(Volumes.LAST_FAILURE, phase));
        return new ClusterSnapshot(ClusterState.of(List.of(pod, claim)), List.of(), List.of(), true, Map.of())
                .rootCause(PodState.of(pod, List.of()))
                .orElseThrow()
                .reason();
    }

    private static String causeWhileStopped(String claim) {
        Pod killed = object(Pod.class, """
                metadata: {namespace: shop, name: db-0}
                spec: {nodeName: b, volumes: [{persistentVolumeClaim: {claimName: rows}}]}
                status: {phase: Running, containerStatuses: [{name: main, state: {terminated: {exitCode: 137}}}]}
                """);
        Reason full = new Reason("The disk is full", "Free space.");
        Volume volume = new Volume(
                "pv", claim, HOST, "b", true, Optional.empty(), Instant.EPOCH, Optional.empty(), Optional.of(full));
        List<Node> nodes = List.of(new Node("b", HOST, "b", "192.0.2.2", false, true, true));
        return new ClusterSnapshot(ClusterState.of(List.of(killed)), nodes, List.of(volume), true, Map.of())
                .rootCause(PodState.of(killed, nodes))
                .orElseThrow()
                .reason();
    }
}
