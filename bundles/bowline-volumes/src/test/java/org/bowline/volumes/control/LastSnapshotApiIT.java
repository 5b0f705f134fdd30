package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.state.Snapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests an unused volume that is used again while no {@link SnapshotController} watches it. */
class LastSnapshotApiIT extends VolumeScenario {
    private Map<String, String> withClaim;

    @BeforeEach
    void saveAndRelease() throws IOException {
        withClaim = SERVER.saveObjects();
        releaseVolume();
    }

    private void releaseVolume() {
        claim().delete();
        SERVER.awaitState(state -> state.claims().get(namespace, "data").isEmpty());
    }

    /** @param volume the volume that the claim refers to; empty for none */
    private void createClaim(String volume) {
        PersistentVolumeClaim claim = Fixtures.pending(original.claim(), "b");
        claim.getSpec().setVolumeName(volume);
        api.resource(claim).create();
        SERVER.awaitState(state -> state.claims().get(namespace, "data").isPresent());
    }

    private void useAndRelease() throws IOException {
        createClaim("");
        a.binder.bind(a.binder.read(original.claim()).orElseThrow());
        releaseVolume();
    }

    private Schedule schedule() throws IOException {
        return new Schedule(a.reader.cached(), Instant.now().plus(Duration.ofHours(1)));
    }

    @Test
    void aVolumeThatWasUsedAgainNeedsANewLastSnapshot() throws IOException {
        a.snapshotter.take(List.of(original), "last", RELEASED, () -> {});
        assertThat(schedule().snapshots()).isEmpty();

        useAndRelease();

        assertThat(schedule().snapshots())
                .extracting(Schedule.Upcoming::task)
                .containsExactly(new Schedule.Task(List.of(original), RELEASED));
    }

    @Test
    void theSnapshotOfAVolumeThatIsAboutToBeBoundIsNotItsLast() throws IOException {
        createClaim("");

        a.snapshotter.take(List.of(original), "late", RELEASED, () -> {});

        assertThat(a.catalog.index().all()).extracting(Snapshot::trigger).containsExactly(SCHEDULED);
    }

    @Test
    void aCaptureIsNotTheLastIfTheVolumeIsUsedAndReleasedBeforeItsCommit() throws IOException {
        AtomicInteger checks = new AtomicInteger();
        Watcher delayingTheCommit = () -> {
            if (checks.incrementAndGet() == 2) { // the first one precedes the capture
                useAndRelease();
            }
        };

        a.snapshotter.take(List.of(original), "delayed", RELEASED, delayingTheCommit);

        assertThat(a.catalog.index().all()).extracting(Snapshot::trigger).containsExactly(SCHEDULED);
    }

    @Test
    void aCaptureIsNotTheLastIfABoundClaimReturnsBeforeItsCommit() throws IOException {
        AtomicInteger checks = new AtomicInteger();
        Watcher restoringEtcd = () -> {
            if (checks.incrementAndGet() == 2) {
                createClaim(original.volume());
            }
        };

        a.snapshotter.take(List.of(original), "delayed", RELEASED, restoringEtcd);

        assertThat(a.catalog.index().all()).extracting(Snapshot::trigger).containsExactly(SCHEDULED);
    }

    @Test
    void aCommitIsRepeatedIfTheVolumeIsBoundAfterTheDecision() throws IOException {
        Snapshot.Contents contents = snapshot("first").contents();
        ClusterVolumes before = a.reader.cached();
        ReleaseCheck check = new ReleaseCheck(a.reader, List.of(original));
        AtomicInteger calls = new AtomicInteger();

        a.catalog.edit(edit -> {
            edit.add("delayed", check.decide(before, original, edit), original, contents, List.of(b.id));
            if (calls.incrementAndGet() == 1) {
                assertThatNoException().isThrownBy(this::useAndRelease);
            }
        });

        assertThat(a.catalog.index().newestIs(original, SCHEDULED)).isTrue();
    }

    @Test
    void anEtcdRestoreBringsAClaimBackAlthoughItsNodeCannotCommit() throws IOException {
        a.snapshotter.take(List.of(original), "last", RELEASED, () -> {});
        a.agent.group.setDesiredVoters(Set.of(a.id));

        new NodeEvacuation(c.reader, c.jobs, c.replacements, c.catalog).fence(new SavedObjects(withClaim));

        assertThat(a.catalog.index().newestIs(original, RELEASED)).isTrue();
    }

    @Test
    void anEtcdRestoreOutdatesTheLastSnapshotOnlyIfItBringsTheClaimBack() throws IOException {
        a.snapshotter.take(List.of(original), "last", RELEASED, () -> {});
        NodeEvacuation storage = new NodeEvacuation(a.reader, a.jobs, a.replacements, a.catalog);

        createClaim("of-another-class");
        storage.fence(new SavedObjects(SERVER.saveObjects()));
        assertThat(a.catalog.index().newestIs(original, RELEASED)).isTrue();

        storage.fence(new SavedObjects(withClaim));
        assertThat(a.catalog.index().newestIs(original, RELEASED)).isFalse();
    }
}
