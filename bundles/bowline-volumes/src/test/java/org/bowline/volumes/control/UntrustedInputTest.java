package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.control.Fixtures.assertRefused;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.TestTree;
import org.junit.jupiter.api.Test;

/** What hosts return and what users write into Kubernetes objects. */
class UntrustedInputTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void aHostCanNeitherClaimAnotherVolumesDataNorATimeInTheFuture() throws Exception {
        Snapshot.Contents contents = cluster.add(SCHEDULED, -5, A).contents();
        Source other = cluster.addVolume("wiki/data", B, VolumeIndex.Use.BOUND);
        ClusterVolumes view = cluster.view();

        assertThat(Snapshotter.validate(view, cluster.data, TestTree.KEY.id(), contents, NOW))
                .isEqualTo(contents.at(NOW));
        assertRefused(
                SnapshotRefusals.FAILED, () -> Snapshotter.validate(view, other, TestTree.KEY.id(), contents, NOW));
        assertRefused(
                SnapshotRefusals.FAILED, () -> Snapshotter.validate(view, cluster.data, TestTree.KEY.id(), null, NOW));
        assertRefused(
                SnapshotRefusals.FAILED,
                () -> Snapshotter.validate(view, cluster.data, TestTree.KEY.id(), contents.at(Instant.EPOCH), NOW));
    }

    @Test
    void aHookNeedsARunningContainerWithAValidId() throws Exception {
        String id = "a".repeat(64);
        Pod pod = new PodBuilder(Fixtures.pod("shop", "database"))
                .withNewStatus()
                .addNewContainerStatus()
                .withName("main")
                .withContainerID("containerd://" + id)
                .withNewState()
                .withNewRunning(NOW.toString())
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
        ContainerStatus status = pod.getStatus().getContainerStatuses().get(0);
        assertThat(Pods.hook(pod)).isEmpty();

        pod.getMetadata().setAnnotations(Map.of("bowline.io/pre-snapshot", "sync"));
        assertThat(Pods.hook(pod)).contains(new NodeTasks.ContainerHook(id, "sync", ""));
        status.setContainerID("containerd://--root=/");
        assertThat(Pods.hook(pod)).isEmpty();
        status.setContainerID("containerd://" + id);
        status.getState().setRunning(null);
        assertThat(Pods.hook(pod)).isEmpty();

        pod.getMetadata()
                .setAnnotations(Map.of("bowline.io/post-snapshot", "sync", "bowline.io/snapshot-container", "absent"));
        assertRefused(SnapshotRefusals.FAILED, () -> Pods.hook(pod));
    }

    @Test
    void aHolderCannotBlockAnUnchangedVolumeByListingItsRootForAnotherClaim() throws Exception {
        Snapshot honest = cluster.add(SCHEDULED, 5, A, B);
        Source other = new Source("wiki/data", "pvc-2", B);
        cluster.snapshots.add(
                new Snapshot(2, "forged", Snapshot.Trigger.RECOVERED, other, honest.contents(), Map.of(B, 2L), false));

        assertThat(Snapshotter.validate(cluster.view(), cluster.data, TestTree.KEY.id(), honest.contents(), NOW))
                .isEqualTo(honest.contents());
    }

    @Test
    void aSnapshotThatArrivesLateKeepsItsTime() throws Exception {
        Snapshot.Contents contents = cluster.add(SCHEDULED, 90, A).contents();

        assertThat(Snapshotter.validate(cluster.view(), cluster.data, TestTree.KEY.id(), contents, NOW))
                .isEqualTo(contents);
    }

    @Test
    void aHookRunsInTheNamedContainer() throws Exception {
        PodBuilder pod = new PodBuilder(Fixtures.pod("shop", "database"));
        for (String name : List.of("a", "b")) {
            pod.editSpec().addNewContainer().withName(name).endContainer().endSpec();
            pod.editOrNewStatus()
                    .addNewContainerStatus()
                    .withName(name)
                    .withContainerID("containerd://" + name.repeat(64))
                    .withNewState()
                    .withNewRunning(NOW.toString())
                    .endState()
                    .endContainerStatus()
                    .endStatus();
        }
        pod.editMetadata()
                .addToAnnotations("bowline.io/post-snapshot", "resume")
                .addToAnnotations("bowline.io/snapshot-container", "b")
                .endMetadata();

        assertThat(Pods.hook(pod.build())).contains(new NodeTasks.ContainerHook("b".repeat(64), "", "resume"));
    }

    @Test
    void aHostCannotNameAnotherKeyThanItWasGiven() {
        Snapshot.Contents contents = cluster.add(SCHEDULED, 5, A).contents();
        KeyId given = TestTree.MASTER.derive("shop/data", B).id();

        assertRefused(
                SnapshotRefusals.FAILED,
                () -> Snapshotter.validate(cluster.view(), cluster.data, given, contents, NOW));
    }
}
