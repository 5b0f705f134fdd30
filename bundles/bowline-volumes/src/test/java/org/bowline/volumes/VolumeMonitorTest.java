package org.bowline.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.util.List;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.state.Job;
import org.junit.jupiter.api.Test;

class VolumeMonitorTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void aVolumeThatStillNeedsARestoreComesBeforeOneThatIsBeingRestored() {
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.add(cluster.addVolume("wiki/data", A, Use.BOUND), SCHEDULED, 1, A, B, C);
        cluster.lost.add(A);
        Job restore = Job.replace(Job.Type.RESTORE, "shop", List.of(new Job.Item(null, cluster.data, 0, null)))
                .in(Job.Phase.COPYING);
        VolumeStatus shop = new Protection(cluster.view(), cluster.volumes.get(0), "", NOW).status(restore);
        VolumeStatus wiki = new Protection(cluster.view(), cluster.volumes.get(1), "", NOW).status(null);

        assertThat(VolumeMonitor.findings(List.of(shop, wiki)))
                .extracting(Finding::page)
                .containsExactly("/volumes?claim=wiki%2Fdata&restore", "/volumes?claim=shop%2Fdata");
    }

    @Test
    void theVolumeOfARebootingHostShouldBeRestoredOnlyIfTheHostDoesNotReturn() {
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.lost.add(A);
        cluster.rebooting.add(A);
        VolumeStatus shop = new Protection(cluster.view(), cluster.volumes.get(0), "", NOW).status(null);

        assertThat(shop.problem().orElseThrow().fix()).startsWith("Check the reboot");
    }
}
