package org.bowline.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.junit.jupiter.api.Test;

class ProtectionSummaryTest {
    private static final VolumeStatus PROTECTED = volume(VolumeStatus.State.PROTECTED, "", false);

    private static VolumeStatus volume(VolumeStatus.State state, String note, boolean problem) {
        Optional<Reason> reason = problem ? Optional.of(new Reason("No copy", "Add a node.")) : Optional.empty();
        return new VolumeStatus(
                "shop/data", "v1", "edge-1", Optional.empty(), 1, state, true, note, Optional.empty(), reason, "");
    }

    private static AreaSummary besideAProtectedOne(VolumeStatus.State state, String note, boolean problem) {
        return summaryOf(PROTECTED, volume(state, note, problem));
    }

    @Test
    void itIsGreenOnlyIfEveryVolumeIsProtected() {
        assertThat(summaryOf().state()).isEqualTo(State.NONE);
        assertThat(besideAProtectedOne(VolumeStatus.State.PROTECTED, "", false).state())
                .isEqualTo(State.OK);
        assertThat(besideAProtectedOne(VolumeStatus.State.UNPROTECTED, "", true).state())
                .isEqualTo(State.WARNING);
        assertThat(besideAProtectedOne(VolumeStatus.State.UNKNOWN, "", true).state())
                .isEqualTo(State.UNKNOWN);
        assertThat(besideAProtectedOne(VolumeStatus.State.UNAVAILABLE, "", true).state())
                .isEqualTo(State.DOWN);
    }

    @Test
    void aClaimThatIsBetweenTwoVolumesIsChangingRatherThanMissing() {
        VolumeStatus replaced = volume(VolumeStatus.State.REPLACED, "", false);

        assertThat(ProtectionSummary.of(List.of(replaced, replaced), Set.of("shop/data")))
                .extracting(AreaSummary::state, AreaSummary::figure)
                .containsExactly(State.BUSY, "1 volume");
        assertThat(ProtectionSummary.of(List.of(replaced, PROTECTED), Set.of("shop/data"))
                        .state())
                .isEqualTo(State.OK);
        assertThat(ProtectionSummary.of(List.of(replaced), Set.of("shop/logs")).state())
                .isEqualTo(State.NONE);
        assertThat(summaryOf(volume(VolumeStatus.State.UNAVAILABLE, "Switching", false))
                        .state())
                .isEqualTo(State.BUSY);
    }

    private static AreaSummary summaryOf(VolumeStatus... all) {
        return ProtectionSummary.of(List.of(all), Set.of());
    }

    @Test
    void aDegradedVolumeIsAWarningOnlyIfAnIncidentExplainsIt() {
        assertThat(besideAProtectedOne(VolumeStatus.State.DEGRADED, "", true).state())
                .isEqualTo(State.WARNING);
        assertThat(besideAProtectedOne(VolumeStatus.State.DEGRADED, "Only edge-1 has the key", false))
                .isEqualTo(new AreaSummary(
                        Area.DATA_PROTECTION,
                        State.NONE,
                        "2 volumes",
                        "1 without backup",
                        "Only edge-1 has the key (shop/data)"));
    }

    @Test
    void theConditionOfAProtectedVolumeIsShown() {
        assertThat(besideAProtectedOne(VolumeStatus.State.PROTECTED, "Only edge-1 has the key", false))
                .extracting(AreaSummary::state, AreaSummary::detail)
                .containsExactly(State.OK, "Only edge-1 has the key (shop/data)");
    }

    @Test
    void aNewVolumeIsNeitherGreenNorAnAlarm() {
        assertThat(besideAProtectedOne(VolumeStatus.State.UNPROTECTED, "The first copy is pending", false)
                        .state())
                .isEqualTo(State.NONE);
    }
}
