package org.bowline.volumes.control;

import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot.Source;

/**
 * A request to give claims new volumes, by a restore, a move or a reset.
 *
 * @param volumes selects among the current volumes of the namespace, and the snapshots of claims that have none
 * @param snapshot the name of the snapshot to restore; empty for the newest available one
 * @param node the name of the host for the new volumes; empty to choose one
 * @param newClaim the name of the claim to create for a restored snapshot; empty to restore it into its own claim
 * @param preferred the host that gets the new volumes if it is suitable
 */
public record Replacement(
        Job.Type type,
        String namespace,
        Predicate<Source> volumes,
        String snapshot,
        String node,
        String newClaim,
        Optional<HostId> preferred) {
    public Replacement(Job.Type type, String namespace, Predicate<Source> volumes, String snapshot, String node) {
        this(type, namespace, volumes, snapshot, node, "", Optional.empty());
    }

    /** @param target a namespace, or {@code namespace/claim} */
    public static Replacement of(Job.Type type, String target, String snapshot, String node) {
        return new Replacement(type, target.replaceFirst("/.*", ""), volume -> volume.matches(target), snapshot, node);
    }

    /** Returns a copy with the given {@link #newClaim}. */
    public Replacement as(String claimName) {
        return new Replacement(type, namespace, volumes, snapshot, node, claimName, preferred);
    }

    /** Returns a copy with the given {@link #preferred} host. */
    Replacement preferring(Optional<HostId> host) {
        return new Replacement(type, namespace, volumes, snapshot, node, newClaim, host);
    }
}
