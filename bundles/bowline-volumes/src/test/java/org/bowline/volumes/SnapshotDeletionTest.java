package org.bowline.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;

import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.state.Snapshot;
import org.junit.jupiter.api.Test;

class SnapshotDeletionTest {
    private final TestCluster cluster = new TestCluster();

    private Plan plan() throws RefusedException {
        return SnapshotDeletion.of(cluster.view(), "shop", List.of("1m")).plan();
    }

    @Test
    void anUnreachableSnapshotDoesNotCountAsRemaining() throws RefusedException {
        cluster.add(MANUAL, 2, B);
        cluster.add(MANUAL, 1, A);
        assertThat(plan().warnings()).isEmpty();

        cluster.lost.add(B);
        assertThat(plan().warnings()).singleElement().asString().contains("shop/data");
    }

    @Test
    void aSnapshotOfAnotherVolumeDoesNotCountAsRemaining() throws RefusedException {
        cluster.add(new Snapshot.Source("shop/data", "pvc-erased", A), MANUAL, 1, A);
        cluster.add(MANUAL, 0, A);

        assertThat(plan().warnings()).singleElement().asString().contains("pvc-erased");
    }

    @Test
    void aRecoveredSnapshotDoesNotCountAsRemaining() throws RefusedException {
        cluster.add(Snapshot.Trigger.RECOVERED, 2, B);
        cluster.add(MANUAL, 1, A);

        assertThat(plan().warnings()).singleElement().asString().contains("shop/data", "recovered");
    }

    @Test
    void aConfirmationDoesNotCoverALaterSnapshotWithTheSameName() throws RefusedException {
        Snapshot first = cluster.add(MANUAL, 1, A);
        Plan confirmed = plan();

        cluster.add(MANUAL, 1, A);
        cluster.snapshots.remove(first);

        assertThat(plan().fingerprint()).isNotEqualTo(confirmed.fingerprint());
    }

    @Test
    void aConfirmationExpiresWhenOnlyRecoveredSnapshotsWouldRemain() throws RefusedException {
        cluster.add(Snapshot.Trigger.RECOVERED, 3, A);
        cluster.add(MANUAL, 2, B);
        cluster.add(MANUAL, 1, A);
        Plan confirmed = plan();
        assertThat(confirmed.warnings()).isEmpty();

        cluster.lost.add(B);

        assertThat(plan().fingerprint()).isNotEqualTo(confirmed.fingerprint());
    }

    @Test
    void warnsThatTheLastSnapshotIsTakenAgainWhileItsVolumeExists() throws RefusedException {
        Snapshot.Source old = cluster.addVolume("shop/data", B, Use.REPLACED);
        cluster.add(old, MANUAL, 2, B);
        cluster.add(old, Snapshot.Trigger.RELEASED, 1, B);
        assertThat(plan().warnings()).singleElement().asString().contains("volume:delete " + old.volume());

        cluster.volumes.removeIf(volume -> volume.source().equals(old));
        assertThat(plan().warnings()).isEmpty();
    }

    @Test
    void theSnapshotFromABackupIsKeptUntilItsVolumeIsNoLongerCurrent() throws RefusedException {
        cluster.add(Snapshot.Trigger.BACKUP, 1, A);
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(this::plan)
                .matches(refused -> refused.reason().code().equals("volume-awaits-backup"));

        cluster.volumes.clear();
        assertThat(cluster.addVolume("shop/data", A, Use.REPLACED)).isEqualTo(cluster.data);
        assertThat(plan().changes()).hasSize(1);
    }
}
