package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.state.Snapshot;
import org.junit.jupiter.api.Test;

class DepartureRulesTest {
    private final TestCluster cluster = new TestCluster();

    private DepartureRules rules() {
        return new DepartureRules(cluster.view());
    }

    @Test
    void allCurrentVolumesMoveUnlessTheyAreExcluded() {
        Snapshot.Source unused = cluster.addVolume("shop/kept", A, Use.UNUSED);
        cluster.addVolume("shop/data", A, Use.REPLACED);
        cluster.addVolume("shop/other", B, Use.BOUND);
        cluster.addVolume("logs/data", A, Use.BOUND);
        cluster.excluded.add("logs");

        assertThat(rules().toMove(Set.of(A))).containsExactly(cluster.data, unused);
        assertThat(rules().evacuation(A, Optional.empty()).build().warnings())
                .isNotEmpty()
                .allMatch(text -> text.contains("logs/data") && !text.contains("shop/"));
    }

    @Test
    void theLossOfANodeNamesTheNewestCopyOnAnotherHost() {
        Snapshot copied = cluster.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.add(Snapshot.Trigger.SCHEDULED, 5, A);

        assertThat(rules().loss(A).warnings()).singleElement().asString().contains("shop/data");
        assertThat(rules().loss(A).changes().get(0).note())
                .contains(copied.time().toString());
    }

    @Test
    void eachWarningIsStatedOnceAndNamesAllOfItsVolumes() {
        cluster.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.add(cluster.addVolume("shop/log", A, Use.BOUND), Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.addVolume("wiki/data", A, Use.BOUND);

        assertThat(rules().loss(A).warnings())
                .satisfiesExactly(
                        text -> assertThat(text).contains("shop/data, shop/log and wiki/data stay down"),
                        text -> assertThat(text).endsWith("a usable snapshot of wiki/data"));
        assertThat(rules().rescue(A, Optional.empty(), Map.of(), TestCluster.NOW)
                        .plan()
                        .warnings())
                .filteredOn(text -> text.contains("loses the changes"))
                .singleElement()
                .asString()
                .contains("shop/data and shop/log");
    }

    @Test
    void aDeletionNamesWhatGetsNoLastSnapshotButIsNotRefused() {
        cluster.add(cluster.addVolume("shop/other", B, Use.BOUND), Snapshot.Trigger.SCHEDULED, 5, A, B);
        Plan healthy = rules().deletion();
        cluster.lost.add(B);
        Plan broken = rules().deletion();

        assertThat(healthy.warnings()).singleElement().asString().contains("does not wait", "volume:list");
        assertThat(broken.warnings()).hasSize(2).first().asString().contains("shop/other", "edge-b");
        assertThat(broken.refused()).isEmpty();
        assertThat(broken.fingerprint()).isNotEqualTo(healthy.fingerprint());
    }

    @Test
    void aRescueIgnoresTheLostHostsOwnCopiesAndNamesWhatIsLost() {
        Snapshot copied = cluster.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.add(Snapshot.Trigger.SCHEDULED, 5, A);
        cluster.addVolume("logs/data", A, Use.BOUND);

        ClusterStorage.Rescue rescue = rules().rescue(A, Optional.of(B), Map.of(), Instant.now());

        assertThat(rescue.copies()).isEqualTo(Map.of(cluster.data.volume(), copied.number()));
        assertThat(rescue.plan().changes()).anyMatch(change -> change.what().contains("restored on edge-b"));
        assertThat(rescue.plan().warnings())
                .anyMatch(text -> text.contains("shop/data loses the changes since " + copied.time()))
                .anyMatch(text -> text.contains("logs/data stay down"));
    }

    @Test
    void aRescueDoesNotCountOnTheKeysOfAStolenHost() {
        cluster.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.keyHolders.retainAll(Set.of(A));

        ClusterStorage.Rescue rescue = rules().rescue(A, Optional.empty(), Map.of(), Instant.now());

        assertThat(rescue.copies()).isEmpty();
        assertThat(rescue.plan().warnings()).anyMatch(text -> text.contains("has a key"));
    }

    @Test
    void aRescuePlansOneSnapshotForAllVolumesOfAPod() {
        Snapshot.Source log = cluster.addVolume("shop/log", A, Use.BOUND);
        Map<String, ClaimUsers> users =
                Map.of("shop", new ClaimUsers(List.of(Fixtures.pod("shop", "database", "data", "log")), List.of()));
        Snapshot ofData = cluster.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        assertThat(rules().rescue(A, Optional.empty(), users, Instant.now()).copies())
                .isEmpty();

        Snapshot ofLog = cluster.add(log, Snapshot.Trigger.SCHEDULED, 20, A, B);
        cluster.add(Snapshot.Trigger.SCHEDULED, 5, A, B);
        cluster.add(log, Snapshot.Trigger.SCHEDULED, 5, A);
        assertThat(rules().rescue(A, Optional.empty(), users, Instant.now()).copies())
                .isEqualTo(Map.of(cluster.data.volume(), ofData.number(), log.volume(), ofLog.number()));
    }

    @Test
    void aLeavingNodeMustHandOverTheKeysThatSnapshotsNeed() {
        cluster.leaving.add(B);
        cluster.keyHolders.retainAll(Set.of(B));
        assertThat(rules().hasKeyToHandOver(B)).isFalse();

        cluster.add(Snapshot.Trigger.SCHEDULED, 5, A);
        assertThat(rules().hasKeyToHandOver(B)).isTrue();

        cluster.keyHolders.add(A);
        assertThat(rules().hasKeyToHandOver(B)).isFalse();
    }
}
