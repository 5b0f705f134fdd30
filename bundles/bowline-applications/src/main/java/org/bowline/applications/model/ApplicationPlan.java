package org.bowline.applications.model;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;

/**
 * What an operation would change.
 *
 * @param fromVersion the installed chart version; empty if there is none
 * @param toVersion the chart version afterwards; empty when uninstalling
 * @param signature a sentence that names the signer or states that there is none; empty when uninstalling
 * @param images the images that change, by repository
 * @param values the values that change, by path; secrets are masked
 * @param restarts the workloads whose pods are replaced, such as {@code Deployment web}
 * @param added the objects that are created
 * @param removed the objects that are deleted
 * @param volumes the existing volumes that are reused, snapshotted, kept or erased
 * @param missingImages the images that are not in the group's content
 * @param warnings risks that do not prevent the operation
 * @param refused why the operation is not possible; empty if it is
 * @param operation the id of the operation under {@code /operations}; empty in a dry run
 */
public record ApplicationPlan(
        Action action,
        String name,
        String namespace,
        String fromVersion,
        String toVersion,
        String signature,
        List<Difference> images,
        List<Difference> values,
        List<String> restarts,
        List<String> added,
        List<String> removed,
        List<VolumeEffect> volumes,
        List<String> missingImages,
        List<String> warnings,
        Optional<Reason> refused,
        String operation) {

    /**
     * A changed image or value.
     *
     * @param from the current state; empty if it is new
     * @param to the state afterwards; empty if it is removed
     */
    public record Difference(String name, String from, String to) {}

    /**
     * What happens to a volume.
     *
     * @param claim the name of its PersistentVolumeClaim, without the namespace
     * @param effect {@code reused}, {@code snapshotted}, {@code kept} or {@code erased}
     */
    public record VolumeEffect(String claim, String hostName, long bytes, String effect) {}

    /** Returns a copy that names the operation that was started. */
    public ApplicationPlan started(String id) {
        return new ApplicationPlan(
                action,
                name,
                namespace,
                fromVersion,
                toVersion,
                signature,
                images,
                values,
                restarts,
                added,
                removed,
                volumes,
                missingImages,
                warnings,
                refused,
                id);
    }
}
