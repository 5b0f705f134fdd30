package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.junit.jupiter.api.Test;

class VolumeProvisionerTest {
    private final TestCluster cluster = new TestCluster();

    VolumeProvisionerTest() throws IOException {}

    private Optional<Peer> place(Consumer<PersistentVolumeClaim> change, PersistentVolume... existing)
            throws IOException {
        PersistentVolumeClaim claim = TestObjects.claim("db", WORKER);
        claim.getMetadata().setUid("current");
        change.accept(claim);
        return VolumeProvisioner.place(claim, List.of(existing), cluster.spec(FIRST), cluster.lost);
    }

    private Optional<Peer> placeBeside(PersistentVolume... existing) throws IOException {
        return place(claim -> {}, existing);
    }

    @Test
    void aVolumeIsPlacedOnTheSelectedNodeUnlessItIsLost() throws IOException {
        assertThat(placeBeside()).contains(WORKER);
        assertThat(place(claim -> claim.getMetadata().getAnnotations().remove(VolumeProvisioner.SELECTED_NODE)))
                .isEmpty();

        cluster.powerOff(WORKER);
        assertThat(placeBeside()).isEmpty();
    }

    @Test
    void aClaimForExistingDataNeverGetsAnEmptyVolume() throws IOException {
        assertThat(place(claim -> claim.getSpec().setVolumeName("restored"))).isEmpty();
        assertThat(place(claim -> claim.setSpec(claim.getSpec()
                        .edit()
                        .withNewDataSourceRef()
                        .withName("source")
                        .endDataSourceRef()
                        .build())))
                .isEmpty();
    }

    @Test
    void unsupportedAndDeletedClaimsAreIgnored() throws IOException {
        assertThat(place(claim -> claim.getSpec().setVolumeMode("Block"))).isEmpty();
        assertThat(place(claim -> claim.getMetadata().getAnnotations().put(VolumeProvisioner.PROVISIONER, "nfs")))
                .isEmpty();
        assertThat(place(claim -> claim.getMetadata().setDeletionTimestamp("2020-01-01T00:00:00Z")))
                .isEmpty();
    }

    @Test
    void onlyAVolumeThatIsReservedForThisClaimPreventsANewOne() throws IOException {
        PersistentVolume volume = TestObjects.volume("pv", "db", "Available", 2020);
        ObjectReference reference = volume.getSpec().getClaimRef();
        assertThat(placeBeside(volume)).isEmpty();
        reference.setUid("current");
        assertThat(placeBeside(volume)).isEmpty();

        reference.setUid("earlier");
        assertThat(placeBeside(volume)).contains(WORKER);
        reference.setUid(null);
        reference.setNamespace("other");
        assertThat(placeBeside(volume)).contains(WORKER);
        volume.getSpec().setClaimRef(null);
        assertThat(placeBeside(volume, TestObjects.volume("pv2", "logs", "Available", 2020)))
                .contains(WORKER);
    }
}
