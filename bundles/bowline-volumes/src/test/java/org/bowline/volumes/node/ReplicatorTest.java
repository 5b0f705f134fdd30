package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.bowline.base.process.FileTree;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWalk;
import org.bowline.volumes.tree.TreeWriter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicatorTest {
    @AutoClose
    TestSite site;

    private TestSite.Agent a;
    private TestSite.Agent b;
    private TestSite.Agent c;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        site = new TestSite(directory, "a", "b", "c");
        a = site.agents.get(0);
        b = site.agents.get(1);
        c = site.agents.get(2);
    }

    /** Takes a snapshot on a host, and assigns it to that host and one other. */
    private static Snapshot take(TestSite.Agent host, TestSite.Agent other) throws IOException {
        return host.store.use(store -> {
            Snapshot.Contents contents = new Snapshot.Contents(
                    new TreeWriter(store, TestTree.CODEC).finish(), TestTree.KEY.id(), Instant.now(), 0, 0);
            Source volume = new Source("shop/data", "pvc-1", host.id);
            host.catalog.edit(edit -> edit.add("name", MANUAL, volume, contents, List.of(host.id, other.id)));
            return host.catalog.index().ofVolume("pvc-1").get(0);
        });
    }

    private static void awaitCopy(TestSite.Agent host, Snapshot snapshot) {
        await().until(() -> host.catalog.copies().of(snapshot).contains(host.id));
    }

    private static boolean canRead(TestSite.Agent host, Snapshot snapshot) throws IOException {
        return host.store.use(store -> TreeWalk.isComplete(store, snapshot.root()));
    }

    @Test
    void aCopyCanBeReadAfterATakeover() throws IOException {
        Snapshot snapshot = take(a, b);
        awaitCopy(b, snapshot);
        site.network.isolate(a.id);

        b.takeOver();

        awaitCopy(b, snapshot);
        assertThat(canRead(b, snapshot)).isTrue();
    }

    @Test
    void aHostThatFollowsATakeoverKeepsItsCopies() throws IOException {
        Snapshot snapshot = take(a, c);
        awaitCopy(c, snapshot);
        site.network.isolate(a.id);

        c.group.onTakeover(b.takeOver(), a.id);

        awaitCopy(c, snapshot);
        assertThat(canRead(c, snapshot)).isTrue();
    }

    @Test
    void aHostThatIsStillInTheOldGroupDoesNotCountAsAHolder() throws IOException {
        b.takeOver();
        awaitCopy(a, take(a, c));

        Snapshot sameSerial = take(b, a);

        assertThat(b.catalog.copies().of(sameSerial)).doesNotContain(a.id);
    }

    @Test
    void aCopyDoesNotCountUntilItsAssignmentIsSaved() throws IOException {
        Path directory = Files.createDirectories(b.host.data().resolve("snapshots"));
        Path obstacle = Files.createFile(directory.resolve("assignments"));
        Snapshot snapshot = take(a, b);
        await().until(() ->
                b.replicator.isComplete(snapshot) && a.catalog.copies().isReachable(b.id));

        take(a, c); // a report that covers this serial number was made after the copy
        await().until(() -> a.catalog.copies().reports().get(b.id).to() == a.catalog.serial());
        assertThat(a.catalog.copies().of(snapshot)).doesNotContain(b.id);

        Files.delete(obstacle);
        site.setLeaving(Set.of()); // any commit saves waiting for the timer
        awaitCopy(b, snapshot);
    }

    @Test
    void aCopyThatIsLostFromTheDiskIsNotReportedUntilItIsRepaired() throws Exception {
        Snapshot snapshot = take(a, b);
        awaitCopy(b, snapshot);
        site.network.isolate(a.id);
        Path chunks = b.host.data().resolve("snapshots");
        for (Path file : FileTree.children(chunks)) {
            FileTree.delete(file);
        }
        assertThat(canRead(b, snapshot)).isFalse();

        site.setLeaving(Set.of()); // any commit saves waiting for the timer
        await().until(() -> !a.catalog.copies().of(snapshot).contains(b.id));
        site.network.heal();
        b.replicator.copy(snapshot);

        awaitCopy(b, snapshot);
        assertThat(canRead(b, snapshot)).isTrue();
    }

    /** Assigns a snapshot to host a without storing any of its chunks. */
    private Snapshot addWithoutChunks(Snapshot.Trigger trigger) throws IOException {
        Snapshot.Contents contents = new Snapshot.Contents(
                new Digest(Digest.PREFIX + "0".repeat(64)), TestTree.KEY.id(), Instant.now(), 0, 0);
        Source volume = new Source("shop/lost", "pvc-2", a.id);
        a.catalog.edit(edit -> edit.add("lost", trigger, volume, contents, List.of(a.id)));
        return a.catalog.index().ofClaim("shop/lost").get(0);
    }

    @Test
    void anIncompleteSnapshotIsAProblemOfItsHolder() throws IOException {
        addWithoutChunks(MANUAL);

        await().untilAsserted(() -> assertThat(a.catalog.copies().problem(a.id)).contains("chunks"));
    }

    @Test
    void anIncompleteRecoveredSnapshotIsNotAProblemOfItsHolder() throws IOException {
        Snapshot recovered = addWithoutChunks(Snapshot.Trigger.RECOVERED);

        awaitCopy(a, take(a, b));
        awaitCopy(a, take(a, b)); // needs another round, so the round that tried the recovered snapshot has finished

        assertThat(a.catalog.copies().isAvailable(recovered)).isFalse();
        assertThat(a.catalog.copies().problem(a.id)).isEmpty();
    }
}
