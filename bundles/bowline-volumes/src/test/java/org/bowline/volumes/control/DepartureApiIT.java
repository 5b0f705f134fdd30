package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.group.Commit;
import org.bowline.testkit.TestIdentity;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;

/** Tests what happens to volumes when their host leaves the cluster. */
class DepartureApiIT extends VolumeScenario {
    private NodeEvacuation evacuation() {
        return new NodeEvacuation(a.reader, a.jobs, a.replacements, a.catalog);
    }

    @Test
    void aRemovalIsRefusedIfNoNodeCanTakeTheVolumesUnlessANewOneJoins() throws Exception {
        assertThat(evacuation().planEvacuation(b.id, Optional.empty()).refused())
                .isEmpty();

        site.setLeaving(Set.of(a.id, c.id));

        assertThat(evacuation().planEvacuation(b.id, Optional.empty()).refused())
                .map(Reason::refusal)
                .hasValue(SnapshotRefusals.NO_NODE);
        assertThat(evacuation()
                        .planEvacuation(b.id, Optional.of(new TestIdentity().id()))
                        .refused())
                .isEmpty();
        assertThat(a.jobs.history(namespace)).isEmpty();
    }

    @Test
    void aVolumeWithoutAClaimMovesToo() throws Exception {
        claim().delete();
        SERVER.awaitState(state -> state.claims().get(namespace, "data").isEmpty());
        site.setLeaving(Set.of(b.id));

        assertThatIOException()
                .isThrownBy(() -> evacuation().evacuate(b.id, Optional.empty()))
                .withMessageContaining("Moving");
        assertThat(finish()).isEmpty();

        Snapshot.Source moved = a.records.get(original.claim()).orElseThrow().source();
        assertThat(moved.host()).isNotEqualTo(b.id);
        assertThat(rows(moved)).hasContent("first");
        a.startController();
        await().ignoreException(IOException.class)
                .untilAsserted(() -> evacuation().evacuate(b.id, Optional.empty()));
    }

    @Test
    void aNodeThatIsLostDuringItsRemovalIsWaitedFor() throws Exception {
        site.setLeaving(Set.of(b.id));
        powerOff(b);

        assertThatIOException()
                .isThrownBy(() -> evacuation().evacuate(b.id, Optional.empty()))
                .withMessageContaining("remove the node again");
    }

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

    @Test
    void aClaimForALeavingNodeGoesBackToTheScheduler() throws IOException {
        site.setLeaving(Set.of(c.id));
        var claim = api.resource(Fixtures.pending(namespace + "/log", "c"));
        claim.create();

        a.binder.bind(a.binder.read(namespace + "/log").orElseThrow());

        assertThat(claim.require().getMetadata().getAnnotations()).doesNotContainKey(PersistentVolumes.SELECTED_NODE);
        assertThat(a.records.all()).hasSize(1);
    }

    @Test
    void snapshotsExpireWithoutACluster() throws IOException {
        Snapshot manual = snapshot("manual");
        a.agent.group.commit(Commit.of(
                USER, a.agent.group.slice(Cluster.SLICE, Cluster.class).remove(Cluster.KEY)));
        for (int i = 0; i < 10; i++) {
            a.snapshotter.record(Map.of(original, manual.contents()), "backup-" + i, Snapshot.Trigger.RELEASED);
        }

        a.startController();

        await().until(() -> a.catalog.index().all().size() == 5);
        assertThat(a.catalog.index().all()).allMatch(one -> one.holders().size() == 3);
    }

    /** Registers a node, and removes the taint with which the API server marks it as not ready. */
    private void register(String name) {
        Node node = api.resource(SchedulingTest.node(name).build()).create();
        node.getSpec().setTaints(List.of());
        api.resource(node).update();
        SERVER.awaitState(state -> state.nodes()
                .get(name)
                .filter(cached -> cached.getSpec().getTaints().isEmpty())
                .isPresent());
    }

    @Test
    void theSuccessorGetsTheVolumeOfAWorkingNode() throws Exception {
        site.setLeaving(Set.of(b.id));
        register("a");
        assertThatIOException()
                .isThrownBy(() -> evacuation().evacuate(b.id, Optional.of(c.id)))
                .withMessageContaining("Waiting for c");
        register("c");

        assertThatIOException()
                .isThrownBy(() -> evacuation().evacuate(b.id, Optional.of(c.id)))
                .withMessageContaining("Moving");

        assertThat(finish()).isEmpty();
        assertThat(current().host()).isEqualTo(c.id);
    }

    @Test
    void theSuccessorGetsTheLatestSnapshotOfALostNode() throws Exception {
        register("a");
        register("c");
        snapshot("latest");
        Files.writeString(rows(original), "lost");
        powerOff(b);
        Map<String, Long> copies =
                evacuation().planRescue(b.id, Optional.of(c.id)).copies();

        assertThatIOException()
                .isThrownBy(() -> evacuation().rescue(b.id, Optional.of(c.id), copies))
                .withMessageContaining("Restoring");
        assertThat(finish()).isEmpty();
        evacuation().rescue(b.id, Optional.of(c.id), copies);

        assertThat(current().host()).isEqualTo(c.id);
        assertThat(rows(current())).hasContent("first");
        assertThat(a.jobs.history(namespace)).hasSize(1);
    }

    @Test
    void aSnapshotThatIsOlderThanTheConfirmedOneIsNotRestored() throws Exception {
        Map<String, Long> copies = Map.of(original.volume(), snapshot("older").number() + 1);
        powerOff(b);

        assertThatIOException()
                .isThrownBy(() -> evacuation().rescue(b.id, Optional.empty(), copies))
                .withMessageContainingAll("than was confirmed", "volume:restore");
        assertThat(a.jobs.history(namespace)).isEmpty();
    }

    @Test
    void aVolumeThatCannotBeRestoredDoesNotBlockThoseOfOtherPods() throws Exception {
        Snapshot.Source cache = createVolume("cache");
        Map<String, Long> copies = Map.of(original.volume(), snapshot("latest").number(), cache.volume(), 1L);
        powerOff(b);

        assertThatIOException()
                .isThrownBy(() -> evacuation().rescue(b.id, Optional.empty(), copies))
                .withMessageContaining("Restoring");

        assertThat(lastJob().state().oldVolumes()).containsExactly(original);
    }
}
