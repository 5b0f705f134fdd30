package org.bowline.volumes.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.group.Member;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.junit.jupiter.api.Test;

class SnapshotCatalogTest {
    private final MemoryGroup group =
            new MemoryGroup(new MemoryGroup.World(), new Member(A, "a2V5", TestHost.linkableFacts("a"), 0));
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final SnapshotCatalog catalog = new SnapshotCatalog(group, new MemoryPresence(board, A, "boot"));
    private final SnapshotCatalog onB = new SnapshotCatalog(group, new MemoryPresence(board, B, "boot"));
    private final Snapshot template = new TestCluster().add(Trigger.SCHEDULED, 1, A);

    private Snapshot add(String name) throws IOException {
        catalog.edit(edit -> edit.add(name, Trigger.SCHEDULED, template.source(), template.contents(), List.of(A, B)));
        return catalog.index().all().get(0);
    }

    private void reportAllCopiesOnB(String groupId) {
        onB.publish(new HolderReport(groupId, 0, catalog.serial(), List.of(), 0, 0, false, ""));
    }

    @Test
    void onlyTheReportOfAReachableHostAboutThisGroupCounts() throws IOException {
        Snapshot snapshot = add("first");
        reportAllCopiesOnB("another");
        assertThat(catalog.copies().of(snapshot)).isEmpty();

        reportAllCopiesOnB(group.view().id());
        assertThat(catalog.copies().of(snapshot)).containsExactly(B);

        board.reachable(B, false);
        assertThat(catalog.copies().of(snapshot)).isEmpty();
    }

    @Test
    void aSnapshotStaysMarkedAsCopiedButAReassignedHolderMustReportAgain() throws IOException {
        Snapshot added = add("first");
        assertThat(added.copied()).isFalse();
        reportAllCopiesOnB(group.view().id());

        catalog.edit(edit -> edit.assign(added, List.of(A, B)));
        Snapshot copied = catalog.get(added.number());
        assertThat(copied.copied()).isTrue();
        assertThat(catalog.copies().of(copied)).containsExactly(B);

        catalog.edit(edit -> edit.assign(copied, List.of(A)));
        catalog.addHolder(added.number(), B);
        Snapshot reassigned = catalog.get(added.number());
        assertThat(reassigned.copied()).isTrue();
        assertThat(catalog.copies().of(reassigned)).isEmpty();
    }

    @Test
    void anEditIsRepeatedAfterAConcurrentOne() throws IOException {
        add("first");

        catalog.edit(edit -> {
            if (catalog.index().all().size() == 1) {
                assertThatCode(() -> add("concurrent")).doesNotThrowAnyException();
            }
            edit.add("last", Trigger.MANUAL, template.source(), template.contents(), List.of(A));
        });

        assertThat(catalog.index().all()).extracting(Snapshot::name).containsExactly("last", "concurrent", "first");
    }

    @Test
    void aMovedVolumeKeepsItsOriginWithoutItsSnapshots() throws IOException {
        Origin origin = new Origin("first", "shop", "shop", "1.0.0", 1, Instant.EPOCH);
        catalog.edit(edit -> edit.add(
                "move", Trigger.TRANSFER, template.source(), template.contents().withOrigin(origin), List.of(A)));
        catalog.origins().set(Set.of("other"), origin, volume -> false); // before the claim has switched

        catalog.edit(edit -> catalog.index().all().forEach(edit::remove));

        assertThat(catalog.origins().of(template.source().volume())).contains(origin);
    }

    @Test
    void requestsInTheSameSecondGetDifferentNamesAlthoughNoSnapshotIsListedYet() {
        List<String> names = Stream.generate(() -> Snapshot.newName(Instant.EPOCH))
                .limit(10)
                .distinct()
                .toList();

        assertThat(names).hasSizeGreaterThan(8).allMatch(name -> name.startsWith("19700101-000000-"));
    }
}
