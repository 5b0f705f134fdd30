package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.Fixtures.assertRefused;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.BackupPart;
import org.bowline.base.json.Json;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.volumes.SnapshotBackupPart;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWalk;
import org.junit.jupiter.api.Test;

class VolumeBackupApiIT extends VolumeScenario {
    @Test
    void anUpgradeAndABackupLearnOfAFailedSnapshot() throws Exception {
        a.startRunner();
        powerOff(b);

        assertThat(a.service.take("upgrade", namespace, USER, () -> {})).isPresent();
        assertRefused(SnapshotRefusals.FAILED, backupPart()::prepareBackup);
    }

    @Test
    void anIncompleteBackupHasTheLastSnapshotOfALostVolume() throws Exception {
        SnapshotBackupPart part = backupPart();
        assertThat(part.prepareIncompleteBackup()).isEmpty();
        Snapshot last = a.catalog.index().newest(original).orElseThrow();
        assertThat(part.estimateSize()).isPositive().isEqualTo(last.contents().bytes());
        await().until(() -> a.catalog.copies().of(last).contains(a.id));
        Source late = createVolume("late");
        powerOff(b);

        assertThat(part.prepareIncompleteBackup())
                .satisfiesExactlyInAnyOrder(
                        gap -> assertThat(gap).contains(original.claim(), "lacks the changes since"),
                        gap -> assertThat(gap).contains(late.claim(), "is not in the backup"));
        write(part, directory);

        assertThat(Json.read(Files.readAllBytes(directory.resolve("snapshots.json")), Snapshot[].class))
                .extracting(Snapshot::root)
                .containsExactly(last.root());
    }

    @Test
    void aCaptureThatAnotherHasOvertakenIsRepeatedBeforeItIsListed() throws IOException {
        BackupSelection backup = new BackupSelection(a.reader, a.jobs, a.catalog);
        AtomicInteger checks = new AtomicInteger();
        Watcher delayingTheCommit = () -> {
            if (checks.incrementAndGet() == 2) { // the first one precedes the capture
                Files.writeString(rows(original), "acknowledged before the backup");
                backup.takeAvailableSnapshots(a.snapshotter);
            }
        };

        a.snapshotter.take(List.of(original), "delayed", Trigger.SCHEDULED, delayingTheCommit);

        List<Snapshot> listed = a.catalog.index().all();
        assertThat(listed)
                .hasSize(2)
                .isSortedAccordingTo(Comparator.comparing(Snapshot::time).reversed());
        assertThat(backup.snapshots())
                .extracting(Snapshot::root)
                .containsExactly(listed.get(1).root());
    }

    @Test
    void theLatestCaptureIsNotRepeatedBecauseAnEarlierOneWasListedInTheMeantime() throws IOException {
        Snapshot first = snapshot("first");
        AtomicInteger checks = new AtomicInteger();
        Watcher listingAnother = () -> {
            if (checks.incrementAndGet() == 2) {
                a.snapshotter.record(Map.of(original, first.contents()), "earlier", Trigger.SCHEDULED);
                Files.writeString(rows(original), "written after the capture");
            }
        };

        a.snapshotter.take(List.of(original), "latest", Trigger.SCHEDULED, listingAnother);

        assertThat(a.catalog.index().named(original, "latest").map(Snapshot::root))
                .contains(first.root());
    }

    @Test
    void aBackupFailsRatherThanUseASnapshotFromBeforeItsOwn() throws IOException {
        snapshot("earlier");
        BackupSelection backup = new BackupSelection(a.reader, a.jobs, a.catalog);
        backup.takeAvailableSnapshots(a.snapshotter);
        Snapshot own = a.catalog.index().newest(original).orElseThrow();

        a.catalog.edit(edit -> edit.remove(own));

        assertRefused(SnapshotRefusals.FAILED, backup::snapshots);
    }

    @Test
    void theVolumesOfANamespaceAreBackedUpFromOneSnapshotAlthoughTheFirstHasPartlyExpired() throws IOException {
        Source log = createVolume("log");
        BackupSelection backup = new BackupSelection(a.reader, a.jobs, a.catalog);
        backup.takeAvailableSnapshots(a.snapshotter);
        Snapshot expired = a.catalog.index().newest(log).orElseThrow();
        a.snapshotter.take(List.of(original, log), "later", Trigger.SCHEDULED, () -> {});

        a.catalog.edit(edit -> edit.remove(expired));

        assertThat(backup.snapshots()).extracting(Snapshot::name).containsExactly("later", "later");
    }

    @Test
    void anOldVolumeIsNeitherMountedNorSnapshottedDuringAnImport() throws Exception {
        a.hosts.list(b.id);
        assertThat(b.local.link(original.volume())).exists();

        Files.createFile(
                Files.createDirectories(b.agent.store.restoreDirectory()).resolve("snapshots.json"));
        a.hosts.list(b.id);

        assertThat(b.local.link(original.volume())).doesNotExist();
        assertThatIOException()
                .isThrownBy(() -> a.snapshotter.take(List.of(original), "early", Trigger.SCHEDULED, () -> {}));
    }

    @Test
    void aBackupIsRefusedDuringAMove() throws Exception {
        start(Job.Type.MOVE, "");

        assertRefused(BackupPart.BUSY, backupPart()::prepareBackup);
    }

    static void write(SnapshotBackupPart part, Path unpacked) throws IOException {
        try (BackupPart.Verifier verifier = part.verifier().orElseThrow()) {
            part.write(unpacked, new BackupPart.Archive() {
                @Override
                public void copy(String path) {
                    throw new AssertionError("the part has no files to copy");
                }

                @Override
                public void add(String path, byte[] bytes) throws IOException {
                    assertThat(part.includes(path)).isTrue();
                    Files.write(unpacked.resolve(path), bytes);
                    verifier.add(path, new ByteArrayInputStream(bytes));
                }
            });
            verifier.verify();
        }
    }

    @Test
    void aVolumeThatIsMovedOrCreatedBetweenThePartsOfABackupIsDetected() throws Exception {
        a.startRunner();
        SnapshotBackupPart part = backupPart();
        part.prepareBackup();
        start(Job.Type.MOVE, "");
        awaitSuccess();
        assertRefused(BackupPart.BUSY, () -> write(part, directory));

        part.prepareBackup();
        createVolume("late");
        assertRefused(BackupPart.BUSY, () -> write(part, directory));
    }

    @Test
    void theVolumesOfASiteBackupAreImportedAndRestored() throws Exception {
        Source unused = createVolume("unused");
        Files.writeString(rows(unused), "kept");
        api.persistentVolumeClaims().inNamespace(namespace).withName("unused").delete();
        SERVER.awaitState(state -> state.claims().get(namespace, "unused").isEmpty());
        a.startController();
        Path unpacked = Files.createDirectory(directory.resolve("unpacked"));
        SnapshotBackupPart part = backupPart();
        part.prepareBackup();
        driver.setCacheAge(Duration.ofHours(1));
        write(part, unpacked);
        driver.setCacheAge(Duration.ZERO);
        part.close();
        part.prepareRestore(unpacked, a.id);
        powerOff(b);
        powerOff(c);
        a.agent.store.use(store -> {
            store.retain(needed -> {}); // a new host has no chunks
            return Files.move(unpacked, a.agent.store.restoreDirectory());
        });
        a.agent.takeOver();

        backupPart();

        await().until(() -> lastJob().state().type() == Job.Type.RESTORE);
        awaitSuccess();
        assertThat(current().host()).isEqualTo(a.id);
        assertThat(rows(current())).hasContent("first");
        Source restored = await().until(
                        () -> a.records.get(unused.claim()).orElseThrow().source(),
                        one -> one.host().equals(a.id));
        assertThat(rows(restored)).hasContent("kept");
        assertThat(a.catalog.index().all()).allMatch(a.catalog.copies()::hasBackedUpKey);
    }

    @Test
    void anIncompleteBackupSkipsAMalformedSnapshot() throws Exception {
        Snapshot intact = snapshot("intact");
        c.agent.store.use(store -> {
            TestTree tree = new TestTree(store);
            tree.file("/..", "escape");
            Snapshot.Contents malformed = new Snapshot.Contents(tree.finish(), TestTree.KEY.id(), Instant.now(), 0, 0);
            a.catalog.edit(edit -> edit.add("malformed", Trigger.SCHEDULED, original, malformed, List.of(c.id)));
            return malformed;
        });
        await().until(() ->
                a.catalog.copies().isAvailable(a.catalog.index().all().get(0)));
        powerOff(b);
        SnapshotBackupPart part = backupPart();

        List<String> gaps = part.prepareIncompleteBackup();
        write(part, directory);

        assertThat(gaps).singleElement().asString().contains(original.claim(), "malformed");
        assertThat(Json.read(Files.readAllBytes(directory.resolve("snapshots.json")), Snapshot[].class))
                .extracting(Snapshot::root)
                .containsExactly(intact.root());
    }

    @Test
    void aConfirmedImportRunsWithSeveralVotersAndReportsItsFailure() throws Exception {
        Snapshot like = snapshot("like");
        Path index = Files.createDirectories(a.agent.store.restoreDirectory()).resolve("snapshots.json");
        Files.write(index, Json.bytes(Collections.nCopies(250, like)));
        Files.write(index.resolveSibling("keys.json"), Json.bytes(List.of(TestTree.MASTER)));
        Path damaged = Files.writeString(index.resolveSibling("0.chunks"), "x");
        Files.writeString(
                a.agent.host.data().resolve(BackupPart.SITE_LOST),
                a.agent.group.view().id());

        SnapshotBackupPart part = backupPart();
        await().untilAsserted(() -> assertThat(part.problems())
                .anyMatch(finding -> finding.reason().detail().contains("invalid length")));

        part.close();
        Files.delete(damaged);
        backupPart();
        await().until(() -> Files.notExists(index));
        assertThat(a.catalog.index().all()).hasSize(250).allMatch(one -> one.trigger() == Trigger.BACKUP);
    }

    @Test
    void aCorruptImportDelaysOnlyTheVolumesOfItsOwnPod() throws Exception {
        Source corrupt = createVolume("corrupt");
        Source sibling = createVolume("sibling");
        createPod("wiki", "corrupt", "sibling");
        Snapshot.Contents intact = snapshot("first").contents();
        Snapshot.Contents missing = new Snapshot.Contents(
                new Digest(Digest.PREFIX + "0".repeat(64)), TestTree.KEY.id(), Instant.now(), 1, 0);
        a.snapshotter.record(Map.of(original, intact, sibling, intact, corrupt, missing), "backup", Trigger.BACKUP);

        a.startController();

        awaitSuccess();
        assertThat(lastJob().state().claims()).containsExactly(original.claim());
        await().until(() -> a.catalog.failure(namespace).contains(corrupt.claim()));
    }

    @Test
    void aManualSnapshotDoesNotCancelTheRestoreFromABackup() throws Exception {
        Source other = createVolume("other");
        a.snapshotter.record(Map.of(original, snapshot("first").contents()), "backup", Trigger.BACKUP);

        a.snapshots.take(namespace, USER);

        assertThat(finish()).contains(original.claim(), "site backup");
        assertThat(a.reader.cached().awaitsBackup(original)).isTrue();
        assertThat(a.catalog.index().newest(other)).isPresent();
    }

    @Test
    void theOldFilesGetNoSnapshotUntilTheBackupHasReplacedThem() throws Exception {
        List<Source> volumes = List.of(original);
        Map<Source, Snapshot.Contents> imported =
                Map.of(original, snapshot("first").contents());
        Watcher importing = () -> a.snapshotter.record(imported, "backup", Trigger.BACKUP);

        assertRefused(SnapshotRefusals.FAILED, () -> a.snapshotter.take(volumes, "1", Trigger.SCHEDULED, importing));
        assertRefused(SnapshotRefusals.FAILED, () -> a.snapshotter.take(volumes, "2", Trigger.RELEASED, () -> {}));

        await().until(() -> a.catalog.index().all().stream().allMatch(a.catalog.copies()::isAvailable));
        start(Job.Type.RESTORE, "");
        assertThat(finish()).isEmpty();
        a.snapshotter.take(volumes, "last", Trigger.RELEASED, () -> {});
        assertThat(a.catalog.index().named(original, "last")).isPresent();
    }

    @Test
    void aBackupNamesTheMoveToCancelAndThenIgnoresItsStuckPod() throws Exception {
        createPod("stuck", "data");
        String id = start(Job.Type.MOVE, "c").id();
        advanceTo(Job.Phase.STOPPING);
        a.step(new InterruptedSteps<>(a.steps, 10));
        SnapshotBackupPart part = backupPart();
        assertThatIOException().isThrownBy(part::prepareBackup).withMessageContaining("op:cancel " + id);

        a.jobs.cancel(id, USER);

        part.prepareBackup();
        write(part, directory);
    }

    @Test
    void aSnapshotAfterARotationSharesNoChunkWithAnOlderOneAndBothCanBeRestored() throws Exception {
        Files.write(rows(original).resolveSibling("unchanged"), new byte[1 << 20]);
        Snapshot before = snapshot("before");
        Files.writeString(rows(original), "second");
        MasterKey next = MasterKey.random();
        AtomicInteger checks = new AtomicInteger();

        a.snapshotter.take(List.of(original), "after", Trigger.MANUAL, () -> {
            if (checks.incrementAndGet() == 1) { // the old key has already been chosen
                driver.secrets.add(0, next);
            }
        });

        Snapshot after = a.catalog.index().named(original, "after").orElseThrow();
        assertThat(after.key().master()).isEqualTo(next.id());
        assertThat(chunks(after)).isNotEmpty().doesNotContainAnyElementsOf(chunks(before));
        await().until(() -> a.catalog.copies().isAvailable(after)
                && c.agent.store.keys().all().contains(next));
        for (String name : List.of("before", "after")) {
            startRestore(name, "c");
            assertThat(finish()).isEmpty();
            assertThat(rows(current())).hasContent(name.equals("before") ? "first" : "second");
        }
    }

    private List<Digest> chunks(Snapshot snapshot) throws IOException {
        List<Digest> chunks = new ArrayList<>();
        b.agent.store.use(store -> new TreeWalk(store, chunks::addAll).walk(snapshot.root()));
        return chunks;
    }

    @Test
    void aBackupWithoutTheKeyOfASnapshotIsNotRestored() throws IOException {
        Files.write(directory.resolve("snapshots.json"), Json.bytes(List.of(snapshot("first"))));
        Files.write(directory.resolve("keys.json"), Json.bytes(List.of(MasterKey.random())));

        assertThatIOException()
                .isThrownBy(() -> backupPart().prepareRestore(directory, a.id))
                .withMessageContaining(original.claim());
    }
}
