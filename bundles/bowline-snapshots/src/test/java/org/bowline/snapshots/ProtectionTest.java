package org.bowline.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.snapshots.TestCluster.A;
import static org.bowline.snapshots.TestCluster.B;
import static org.bowline.snapshots.TestCluster.C;
import static org.bowline.snapshots.state.Snapshot.Trigger.SCHEDULED;

import org.bowline.api.identity.HostId;
import org.bowline.snapshots.VolumeStatus.State;
import org.junit.jupiter.api.Test;

class ProtectionTest {
    private final TestCluster cluster = new TestCluster();

    private State state(String failure) {
        return new Protection(
                        cluster.view(),
                        TestCluster.POLICY,
                        TestCluster.VOLUME,
                        cluster.snapshots,
                        failure,
                        HostId::value)
                .status(0, "")
                .state();
    }

    @Test
    void onlyCopiesOnOtherReachableNodesCount() {
        cluster.add(SCHEDULED, 1, A, B, C);
        assertThat(state("")).isEqualTo(State.PROTECTED);
        cluster.lost.add(C);
        assertThat(state("")).isEqualTo(State.DEGRADED);
        cluster.lost.add(B);
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        cluster.lost.add(A);
        assertThat(state("")).isEqualTo(State.UNAVAILABLE);
    }

    @Test
    void aRecentLocalSnapshotDoesNotHideAnOldCopy() {
        cluster.add(SCHEDULED, 40, A, B, C);
        cluster.add(SCHEDULED, 1, A);
        assertThat(state("")).isEqualTo(State.STALE);
    }

    @Test
    void aCopyFromTheFutureIsNotRecent() {
        cluster.add(SCHEDULED, -600, A, B, C);
        assertThat(state("")).isEqualTo(State.STALE);
    }

    @Test
    void aFailedSnapshotIsReportedBeforeTheCopiesAreOld() {
        cluster.add(SCHEDULED, 16, A, B, C);
        assertThat(state("The disk is full")).isEqualTo(State.DEGRADED);
    }
}
