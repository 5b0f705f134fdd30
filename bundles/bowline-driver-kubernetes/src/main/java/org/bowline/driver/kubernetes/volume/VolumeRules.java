package org.bowline.driver.kubernetes.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.driver.kubernetes.model.KubernetesRefusals;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Decides which volumes are in use, and which may be erased. */
public final class VolumeRules {
    private static final RefusalType IN_USE = RefusalType.of(
            "volume-in-use",
            409,
            "The volume is in use",
            "Uninstall the application and delete its PersistentVolumeClaim first.");

    private VolumeRules() {}

    /** Whether the cluster can use a volume. */
    public enum State {
        /** A claim can use the volume. */
        BOUND,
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
     */
    public static State stateOf(@Nullable PersistentVolume object) {
        boolean unused = object == null || hasPhase(object, "Released") || hasPhase(object, "Available");
        return unused ? State.RELEASED : State.BOUND;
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
            case UNKNOWN -> Optional.of(new Reason(KubernetesRefusals.UNAVAILABLE, detail));
            case RELEASED, DETACHED -> Optional.empty();
        };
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
