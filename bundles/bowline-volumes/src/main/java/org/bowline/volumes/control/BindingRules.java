package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import java.util.Objects;
import java.util.Optional;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.control.PersistentVolumes.Origin;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.Snapshot.Source;
import org.jspecify.annotations.Nullable;

/** Decides how claims and PersistentVolumes are brought into line with the records. Pure functions. */
final class BindingRules {
    private BindingRules() {}

    /** What a claim needs. */
    enum Need {
        /** The claim has its volume, or Kubernetes is about to bind it. */
        NOTHING,
        /** The claim is being deleted, waits for the scheduler, or asks for something else than a local volume. */
        IGNORE,
        /** A new, empty volume. */
        PROVISION,
        /** A PersistentVolume for its recorded volume. */
        BIND,
        /** The claim is bound to an earlier volume, so it has to be deleted and created again. */
        REBIND
    }

    /** @param objects the PersistentVolumes and storage classes */
    static Need need(PersistentVolumeClaim claim, @Nullable ClaimRecord record, ClusterState objects) {
        String named = PersistentVolumes.volumeName(claim);
        if (claim.isMarkedForDeletion() || (named.isEmpty() && !wantsLocalVolume(claim, objects))) {
            return Need.IGNORE;
        }
        if (record == null || record.erased() || PersistentVolumes.isEphemeral(claim)) {
            boolean scheduled = claim.getMetadata().getAnnotations().containsKey(PersistentVolumes.SELECTED_NODE);
            return named.isEmpty() && scheduled ? Need.PROVISION : Need.IGNORE;
        }
        if (!named.isEmpty() && !record.isCurrent(named)) {
            return outdatedVolume(claim, record, objects).isPresent() ? Need.REBIND : Need.IGNORE;
        }
        PersistentVolume volume = objects.volumes().get(record.current().id()).orElse(null);
        if (volume == null || volume.getSpec().getClaimRef() == null) {
            return Need.BIND;
        }
        if (!PersistentVolumes.claimOf(volume).equals(record.claim())) {
            return Need.IGNORE; // an administrator has given the volume to another claim
        }
        boolean refersToClaim = claim.getMetadata()
                .getUid()
                .equals(volume.getSpec().getClaimRef().getUid());
        return refersToClaim && PersistentVolumes.request(claim) == record.capacity() ? Need.NOTHING : Need.BIND;
    }

    /** Returns whether a claim uses the record's current volume, or is being bound to it. */
    static boolean isRequested(ClaimRecord record, ClusterState objects) {
        Source volume = record.source();
        PersistentVolumeClaim claim =
                objects.claims().get(volume.namespace(), volume.claimName()).orElse(null);
        if (claim == null) {
            return false;
        }
        Need need = need(claim, record, objects);
        return need == Need.BIND || need == Need.NOTHING || volume.volume().equals(PersistentVolumes.volumeName(claim));
    }

    /** A claim that asks for a clone or for selected volumes stays pending rather than start empty. */
    private static boolean wantsLocalVolume(PersistentVolumeClaim claim, ClusterState objects) {
        PersistentVolumeClaimSpec request = claim.getSpec();
        String className = Objects.requireNonNullElse(request.getStorageClassName(), "");
        boolean local = objects.storageClasses()
                .get(className)
                .map(found -> PersistentVolumes.PROVISIONER.equals(found.getProvisioner()))
                .orElse(className.equals(PersistentVolumes.STORAGE_CLASS));
        return local
                && !"Block".equals(request.getVolumeMode())
                && request.getDataSourceRef() == null
                && request.getSelector() == null;
    }

    /** Returns the claim's volume if that has been replaced. */
    static Optional<Source> outdatedVolume(PersistentVolumeClaim claim, ClaimRecord record, ClusterState objects) {
        String named = PersistentVolumes.volumeName(claim);
        if (named.equals(record.current().id())) {
            return Optional.empty();
        }
        Optional<Source> described = objects.volumes()
                .get(named)
                .flatMap(PersistentVolumes::origin)
                .filter(origin -> origin.source().claim().equals(record.claim()) && isObsolete(origin, record))
                .map(Origin::source);
        return record.predecessor(named).map(record::source).or(() -> described);
    }

    /** Returns whether etcd knows a later volume than the record, as after a takeover from an old state. */
    static boolean isNewer(Origin origin, @Nullable ClaimRecord record) {
        if (record == null) {
            return origin.generation() != PersistentVolumes.EPHEMERAL;
        }
        String id = origin.source().volume();
        return origin.generation() > record.generation()
                && !id.equals(record.current().id())
                && record.predecessor(id).isEmpty();
    }

    /** Returns whether a volume has been replaced or erased. */
    static boolean isObsolete(Origin origin, @Nullable ClaimRecord record) {
        return record != null
                && origin.generation() != PersistentVolumes.EPHEMERAL
                && !isNewer(origin, record)
                && !record.isCurrent(origin.source().volume());
    }
}
