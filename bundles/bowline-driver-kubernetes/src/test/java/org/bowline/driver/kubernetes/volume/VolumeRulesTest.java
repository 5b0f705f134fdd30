package org.bowline.driver.kubernetes.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.driver.kubernetes.volume.VolumeRules.State;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class VolumeRulesTest {
    private static final Volumes.HostVolume OLDER =
            new Volumes.HostVolume("older", "default/db", "c1", FIRST.host(), 1);
    private static final Volumes.HostVolume NEWER =
            new Volumes.HostVolume("newer", "default/db", "c1", SECOND.host(), 1);

    private static Optional<String> refusal(State state, String confirmation) {
        return VolumeRules.cannotErase(OLDER, state, confirmation).map(Reason::code);
    }

    @Test
    void aReservedVolumeIsErasedOnlyIfNoClaimIsAboutToUseIt() {
        PersistentVolume volume = TestObjects.volume("pv", "db", "Available", 2020);
        volume.getStatus().setLastPhaseTransitionTime(Instant.EPOCH.toString());
        Instant later = Instant.EPOCH.plusSeconds(60);
        PersistentVolumeClaim claim = TestObjects.claim("db", FIRST);

        assertThat(VolumeRules.cannotEraseReserved(volume, null, later.minusSeconds(1)))
                .map(Reason::code)
                .contains("volume-reserved");
        assertThat(VolumeRules.cannotEraseReserved(volume, null, later)).isEmpty();
        assertThat(VolumeRules.cannotEraseReserved(volume, claim, later)).isPresent();
        claim.getSpec().setVolumeName("pv");
        assertThat(VolumeRules.cannotEraseReserved(volume, claim, later)).isPresent();
        claim.getSpec().setVolumeName("other");
        assertThat(VolumeRules.cannotEraseReserved(volume, claim, later)).isEmpty();
        claim.getMetadata().setDeletionTimestamp(later.toString());
        assertThat(VolumeRules.cannotEraseReserved(volume, claim, later)).isPresent();
        volume.getStatus().setPhase("Released");
        assertThat(VolumeRules.cannotEraseReserved(volume, claim, later)).isEmpty();
    }

    @Test
    void onlyAnUnusedVolumeIsErasedAndOnlyByNamingItsClaim() {
        assertThat(refusal(State.RELEASED, "default/db")).isEmpty();
        assertThat(refusal(State.DETACHED, "default/db")).isEmpty();
        assertThat(refusal(State.BOUND, "default/db")).contains("volume-in-use");
        assertThat(refusal(State.UNKNOWN, "default/db")).contains("kubernetes-unavailable");
        assertThat(refusal(State.RELEASED, "db")).contains("not-confirmed");
    }

    @Test
    void aVolumeCountsAsBoundUnlessKubernetesReportsThatItIsUnused() {
        assertThat(List.of("Bound", "Pending", "Failed", "Released", "Available"))
                .map(phase -> VolumeRules.stateOf(TestObjects.volume("pv", "db", phase, 2020), false))
                .containsExactly(State.BOUND, State.BOUND, State.BOUND, State.RELEASED, State.RELEASED);
        assertThat(VolumeRules.stateOf(null, false)).isEqualTo(State.RELEASED);
    }

    @Test
    void theNewVolumeOfARestoreIsNotErasedBeforeItsPersistentVolumeExists() {
        assertThat(refusal(VolumeRules.stateOf(null, true), "default/db")).contains("volume-reserved");
    }

    @Test
    void theCurrentVolumeIsTheBoundOneOrElseTheNewest() {
        assertThat(current("Bound")).containsExactly(OLDER);
        assertThat(current("Released")).containsExactly(NEWER);
        assertThat(VolumeRules.current(List.of(OLDER, NEWER), ClusterState.of()))
                .containsExactly(OLDER, NEWER);
    }

    private static List<Volumes.HostVolume> current(String phaseOfOlder) {
        ClusterState state = ClusterState.of(
                TestObjects.volume("newer", "db", "Released", 2021),
                TestObjects.volume("older", "db", phaseOfOlder, 2020));
        return VolumeRules.current(List.of(OLDER, NEWER), state);
    }

    @Test
    void aReservationExpiresIfTheClockIsSetBack() {
        PersistentVolume volume = TestObjects.volume("pv", "db", "Available", 2020);
        volume.getStatus().setLastPhaseTransitionTime("2020-01-01T00:00:00Z");

        assertThat(VolumeRules.cannotEraseReserved(volume, null, Instant.EPOCH)).isEmpty();
    }
}
