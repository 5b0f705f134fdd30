package org.bowline.volumes.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.state.Snapshot.Trigger.BEFORE_UPGRADE;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.util.Set;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.junit.jupiter.api.Test;

class SnapshotRetentionTest {
    private final TestCluster cluster = new TestCluster();

    private Set<Snapshot> essential() {
        return new SnapshotRetention(cluster.snapshots, cluster.view().copies()).essential();
    }

    @Test
    void theNewestSnapshotOfEachDegreeOfSafetyIsEssential() {
        cluster.add(SCHEDULED, 6, A, B);
        Snapshot reachableElsewhere = cluster.add(SCHEDULED, 5, A, B);
        Snapshot onceCopied = cluster.add(SCHEDULED, 4, A, C);
        Snapshot reachable = cluster.add(SCHEDULED, 3, A);
        Snapshot unreachable = cluster.add(SCHEDULED, 2, C);
        Snapshot released = cluster.add(cluster.addVolume("shop/data", A, Use.REPLACED), RELEASED, 1, A, B);
        cluster.lost.add(C);

        assertThat(essential()).containsOnly(reachableElsewhere, onceCopied, reachable, unreachable, released);
    }

    @Test
    void allManualSnapshotsAndThoseOfTenUpgradesAreEssential() {
        Snapshot eleventh = cluster.add(BEFORE_UPGRADE, 30, A, B);
        for (int minutes = 10; minutes > 0; minutes--) {
            cluster.add(MANUAL, minutes, A, B);
            cluster.add(MANUAL, minutes, A, B);
            cluster.add(BEFORE_UPGRADE, minutes, A, B);
        }

        assertThat(essential()).hasSize(30).doesNotContain(eleventh);
    }

    @Test
    void theLastStateOfAnOldVolumeDoesNotDisplaceAnHourlySnapshot() {
        Snapshot hourly = cluster.add(SCHEDULED, 100, A, B);
        cluster.add(RELEASED, 90, A, B);
        for (int minutes = 4; minutes > 0; minutes--) {
            cluster.add(SCHEDULED, minutes, A, B);
        }
        ClusterVolumes view = cluster.view();

        assertThat(new SnapshotRetention(cluster.snapshots, view.copies()).kept(view.policy()))
                .contains(hourly);
    }
}
