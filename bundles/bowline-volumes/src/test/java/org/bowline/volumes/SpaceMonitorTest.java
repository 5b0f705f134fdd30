package org.bowline.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.state.DiskReport;
import org.bowline.volumes.state.Snapshot.Source;
import org.junit.jupiter.api.Test;

class SpaceMonitorTest {
    private static final HostId HOST = TestCluster.A;
    private static final String ID = "pvc-" + UUID.randomUUID();

    private static List<Finding> findings(long percent, Map<HostId, DiskReport> reports) {
        VolumeIndex.Volume volume = new VolumeIndex.Volume(
                new Source("shop/data", ID, HOST),
                VolumeIndex.Use.BOUND,
                Instant.EPOCH,
                percent,
                100,
                VolumeIndex.Fault.NONE);
        return SpaceMonitor.findings(new VolumeIndex(List.of(volume)), reports, host -> "edge-1");
    }

    @Test
    void warnsAsAVolumeFillsAndAlertsWhenItOutgrowsItsClaim() {
        assertThat(findings(84, Map.of())).isEmpty();
        assertThat(findings(86, Map.of())).extracting(Finding::alert).containsExactly(false);
        assertThat(findings(101, Map.of())).extracting(Finding::alert).containsExactly(true);
    }

    @Test
    void namesAStoppedVolumeOnlyIfItsOwnHostReportsIt() {
        DiskReport stopped = new DiskReport(false, List.of(ID, "../invalid"));

        assertThat(findings(1, Map.of(HOST, stopped)))
                .singleElement()
                .extracting(Finding::reason)
                .asString()
                .contains("shop/data", "edge-1", ID);
        assertThat(findings(1, Map.of(TestCluster.B, stopped))).isEmpty();
    }

    @Test
    void theLongestReportFitsIntoPresence() {
        assertThat(Json.bytes(new DiskReport(false, Collections.nCopies(100, ID))))
                .hasSizeLessThan(Presence.MAX_VALUE);
    }
}
