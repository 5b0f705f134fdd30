package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.NOW;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.TypedObjectReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.control.BindingRules.Need;
import org.bowline.volumes.control.PersistentVolumes.Origin;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.bowline.volumes.state.VolumeInventories.Inventory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BindingRulesTest {
    private static final Source OLD = volume("a");
    private static final Source CURRENT = volume("b");
    private static final Source OTHER = volume("c");
    private static final ClaimRecord RECORD =
            ClaimRecord.after(ClaimRecord.after(null, OLD, 1, 1 << 30, NOW), CURRENT, 2, 1 << 30, NOW);

    private static Source volume(String digit) {
        return new Source("shop/data", "pvc-" + digit.repeat(36), A);
    }

    private static PersistentVolumeClaim claim(Consumer<PersistentVolumeClaimSpec> change) {
        PersistentVolumeClaim claim = Fixtures.pending("shop/data", "a");
        claim.getMetadata().setUid("uid");
        change.accept(claim.getSpec());
        return claim;
    }

    private static ClusterState bound(Source volume, long generation) {
        PersistentVolumeClaim claim = claim(spec -> spec.setVolumeName(volume.volume()));
        return ClusterState.of(
                claim, PersistentVolumes.boundTo(PersistentVolumes.create(new Origin(volume, generation)), claim));
    }

    private static Need need(ClusterState state, ClaimRecord record) {
        return BindingRules.need(state.claims().all().get(0), record, state);
    }

    @Test
    void aPendingClaimStartsEmptyOnlyIfItHasNoData() {
        PersistentVolumeClaim claim = claim(spec -> {});
        ClusterState state = ClusterState.of(claim);
        assertThat(need(state, null)).isEqualTo(Need.PROVISION);
        assertThat(need(state, RECORD.without(CURRENT.volume()))).isEqualTo(Need.PROVISION);
        assertThat(need(state, RECORD.without(OLD.volume()))).isEqualTo(Need.BIND);

        claim.getMetadata().getAnnotations().clear();
        assertThat(need(state, null)).isEqualTo(Need.IGNORE);
        assertThat(need(state, RECORD)).isEqualTo(Need.BIND);
        claim.getMetadata().setDeletionTimestamp(NOW.toString());
        assertThat(need(state, RECORD)).isEqualTo(Need.IGNORE);
    }

    @Test
    void aClaimForSomethingElseIsIgnored() {
        for (PersistentVolumeClaim claim : List.of(
                claim(spec -> spec.setVolumeMode("Block")),
                claim(spec -> spec.setStorageClassName("nfs")),
                claim(spec -> spec.setVolumeName("static")),
                claim(spec -> spec.setSelector(new LabelSelector())),
                claim(spec -> spec.setDataSourceRef(new TypedObjectReference())))) {
            assertThat(need(ClusterState.of(claim), null)).isEqualTo(Need.IGNORE);
            assertThat(need(ClusterState.of(claim), RECORD)).isEqualTo(Need.IGNORE);
        }
    }

    @Test
    void aClaimIsReboundOnlyIfItsVolumeIsNotNewerThanTheRecord() {
        assertThat(need(bound(CURRENT, 2), RECORD)).isEqualTo(Need.NOTHING);
        assertThat(need(bound(OLD, 1), RECORD.without(OLD.volume()))).isEqualTo(Need.REBIND);
        assertThat(need(bound(OTHER, 2), RECORD)).isEqualTo(Need.REBIND);
        assertThat(need(bound(OTHER, 3), RECORD)).isEqualTo(Need.IGNORE);
        assertThat(BindingRules.isNewer(new Origin(OLD, 3), RECORD)).isFalse();
        assertThat(BindingRules.isNewer(new Origin(OTHER, PersistentVolumes.EPHEMERAL), null))
                .isFalse();
    }

    @Test
    void aClaimThatEtcdBringsBackAfterAnEraseIsReportedAndDoesNotStartEmpty() {
        ClaimRecord erased = RECORD.without(OLD.volume()).without(CURRENT.volume());
        for (ClusterState state : List.of(bound(CURRENT, 2), bound(OLD, 1))) {
            assertThat(need(state, erased)).isEqualTo(Need.IGNORE);
            assertThat(VolumeIndexer.index(List.of(erased), Map.of(), state).all())
                    .extracting(Volume::fault)
                    .containsExactly(Fault.MISSING);
        }
    }

    @Test
    void aHostCannotReportOnTheVolumeOfAnother() {
        Inventory forged = new Inventory(List.of(new StoredVolume(CURRENT.volume(), "wiki/data", Stage.RETIRED, 1L)));

        assertThat(VolumeIndexer.index(List.of(RECORD), Map.of(B, forged), bound(CURRENT, 2))
                        .find(CURRENT.volume()))
                .contains(new Volume(CURRENT, Use.BOUND, NOW, null, 1 << 30, Fault.NONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"pv.kubernetes.io/provisioned-by", "bowline.io/host", "bowline.io/claim", "bowline.io/generation"
            })
    void aForeignOrMalformedVolumeHasNoOrigin(String annotation) {
        PersistentVolume volume = PersistentVolumes.create(new Origin(CURRENT, 2));
        volume.getMetadata().getAnnotations().put(annotation, "?");

        assertThat(PersistentVolumes.origin(volume)).isEmpty();
    }

    @Test
    void aForeignClaimGetsItsNewestVolumeUnlessOneIsInUse() {
        List<PersistentVolume> volumes = List.of(
                bound(OLD, 1).volumes().all().get(0),
                bound(CURRENT, 2).volumes().all().get(0));
        volumes.get(0).getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
        volumes.get(1).getMetadata().setCreationTimestamp(NOW.toString());

        assertThat(ForeignVolumes.toReuse(volumes, null)).contains(volumes.get(1));
        assertThat(ForeignVolumes.toReuse(volumes, "uid")).isEmpty();
    }

    @Test
    void aVolumeIsRequestedFromTheCreationOfASuitableClaimUntilItIsGone() {
        ClusterState inUse = bound(CURRENT, 2);
        PersistentVolumeClaim terminating = claim(spec -> spec.setVolumeName(CURRENT.volume()));
        terminating.getMetadata().setDeletionTimestamp(NOW.toString());

        assertThat(List.of(ClusterState.of(claim(spec -> {})), inUse, ClusterState.of(terminating)))
                .allMatch(state -> BindingRules.isRequested(RECORD, state));
        assertThat(List.of(
                        ClusterState.of(),
                        bound(OLD, 1),
                        ClusterState.of(claim(spec -> spec.setStorageClassName("other")))))
                .noneMatch(state -> BindingRules.isRequested(RECORD, state));
    }
}
