package org.bowline.driver.kubernetes.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Decides which volumes are in use, and which may be erased. */
public final class VolumeRules {
    private static final RefusalType IN_USE = RefusalType.of(
            "volume-in-use",
            409,
            "The volume is in use",
            "Uninstall the application and delete its PersistentVolumeClaim first.");
    private static final RefusalType RESERVED = RefusalType.of(
            "volume-reserved",
            503,
            "The volume is about to be used",
            "Wait for the restore, move or installation to finish, and try again in a minute.");
    private static final Duration RESERVATION_TIME = Duration.ofMinutes(1);

    private VolumeRules() {}

    /** Whether the cluster can use a volume. */
    public enum State {
        /** A claim can use the volume. */
        BOUND,
        /** No claim uses the volume, but a running restore or move needs it. */
        RESERVED,
        /** Its claim was deleted. */
        RELEASED,
        /** Its host is not in the cluster that created it. */
        DETACHED,
        /** This host has no current information from the API server. */
        UNKNOWN;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Returns the state of a volume on a node of its cluster.
     *
     * @param object null if the volume has no PersistentVolume
     * @param reserved whether a running operation needs the volume
     */
    public static State stateOf(@Nullable PersistentVolume object, boolean reserved) {
        boolean unused = object == null || hasPhase(object, "Released") || hasPhase(object, "Available");
        if (!unused) {
            return State.BOUND;
        }
        return reserved ? State.RESERVED : State.RELEASED;
    }

    /** Returns why a volume must not be erased, or empty if it may be. */
    public static Optional<Reason> cannotErase(Volumes.HostVolume volume, State state, String confirmation) {
        if (!volume.claim().equals(confirmation)) {
            return Optional.of(
                    new Reason(KubernetesRefusals.NOT_CONFIRMED, "The volume contains the data of " + volume.claim()));
        }
        String detail = "The state of the volume of " + volume.claim() + " is " + state.label();
        return switch (state) {
            case BOUND -> Optional.of(new Reason(IN_USE, detail));
            case RESERVED -> Optional.of(new Reason(RESERVED, detail));
            case UNKNOWN -> Optional.of(new Reason(KubernetesRefusals.UNAVAILABLE, detail));
            case RELEASED, DETACHED -> Optional.empty();
        };
    }

    /**
     * Returns why a volume that is reserved for the next claim with some name must not be erased. A failed installation
     * can leave a reservation behind, so one without a claim protects the volume only briefly.
     *
     * @param claim the claim that has that name now; null if there is none
     */
    public static Optional<Reason> cannotEraseReserved(
            PersistentVolume volume, @Nullable PersistentVolumeClaim claim, Instant now) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        if (reference == null || !hasPhase(volume, "Available")) {
            return Optional.empty();
        }
        String detail = "The volume is reserved for " + reference.getNamespace() + "/" + reference.getName();
        if (claim != null) {
            String requested = claim.getSpec().getVolumeName();
            boolean waiting =
                    requested == null || requested.equals(volume.getMetadata().getName());
            boolean beingReplaced = claim.isMarkedForDeletion();
            return waiting || beingReplaced ? Optional.of(new Reason(IN_USE, detail)) : Optional.empty();
        }
        return Optional.ofNullable(volume.getStatus().getLastPhaseTransitionTime())
                .map(since -> Duration.between(Instant.parse(since), now).abs())
                .filter(age -> age.compareTo(RESERVATION_TIME) < 0)
                .map(age -> new Reason(RESERVED, detail));
    }

    /**
     * Omits the volumes that a restore or a move has replaced. A claim's current volume is the bound one, or else the
     * newest.
     */
    public static List<Volumes.HostVolume> current(List<Volumes.HostVolume> volumes, ClusterState state) {
        List<PersistentVolume> currentLast = state.volumes().all().stream()
                .filter(volume -> volume.getSpec().getClaimRef() != null)
                .sorted(Comparator.comparing((PersistentVolume volume) -> hasPhase(volume, "Bound"))
                        .thenComparing(volume -> volume.getMetadata().getCreationTimestamp()))
                .toList();
        Map<String, String> byClaim = new HashMap<>();
        for (PersistentVolume volume : currentLast) {
            ObjectReference claim = volume.getSpec().getClaimRef();
            byClaim.put(
                    claim.getNamespace() + "/" + claim.getName(),
                    volume.getMetadata().getName());
        }
        return volumes.stream()
                .filter(volume ->
                        byClaim.getOrDefault(volume.claim(), volume.name()).equals(volume.name()))
                .toList();
    }

    private static boolean hasPhase(PersistentVolume volume, String phase) {
        return volume.getStatus() != null && phase.equals(volume.getStatus().getPhase());
    }
}
