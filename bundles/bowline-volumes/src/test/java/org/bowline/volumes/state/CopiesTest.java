package org.bowline.volumes.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.TestCluster;
import org.junit.jupiter.api.Test;

class CopiesTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void onlyAHolderThatIsStillCopyingIsAwaited() {
        Snapshot snapshot = cluster.add(SCHEDULED, 1, A, B, C);
        cluster.lost.add(B);
        cluster.failing.add(C);
        Map<HostId, HolderReport> reports =
                new HashMap<>(cluster.view().copies().reports());
        assertThat(new Copies(reports, Map.of(), Set.of()).isSettled(snapshot)).isTrue();

        reports.put(C, new HolderReport("group", 0, 0, List.of(), 0, 0, false, ""));
        assertThat(new Copies(reports, Map.of(), Set.of()).isSettled(snapshot)).isFalse();
    }
}
