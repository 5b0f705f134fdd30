package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.group.Commit;
import org.bowline.volumes.state.Snapshot;
import org.junit.jupiter.api.Test;

/** Tests what happens to volumes when their host leaves the cluster. */
class DepartureApiIT extends VolumeScenario {
    @Test
    void aDeletedClusterGetsItsLastSnapshotAfterThePodsHaveStopped() throws Exception {
        snapshot("earlier");
        var departures = a.agent.group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);
        a.agent.group.commit(Commit.of(
                USER,
                a.agent.group.slice(Cluster.SLICE, Cluster.class).remove(Cluster.KEY),
                departures.put(b.id.value(), new PendingRoleRemoval(b.id, "cluster-1", "edge"))));
        driver.setCacheAge(Duration.ofHours(1));
        a.startController();
        assertThat(new Schedule(a.reader.afterDeletion(), Instant.now()).snapshots())
                .isEmpty();

        Files.writeString(rows(original), "written at shutdown");
        a.agent.group.commit(Commit.of(USER, departures.remove(b.id.value())));

        await().until(() -> a.catalog.index().newestIs(original, Snapshot.Trigger.RELEASED));
        Snapshot last = a.catalog.index().newest(original).orElseThrow();
        assertThat(last.contents().bytes()).isEqualTo(Files.size(rows(original)));
        await().until(() -> a.catalog.copies().of(last).size() == 3);
    }
}
