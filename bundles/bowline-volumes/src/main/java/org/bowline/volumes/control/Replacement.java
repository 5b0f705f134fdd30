package org.bowline.volumes.control;

import java.util.function.Predicate;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot.Source;

/**
 * A request to give claims new volumes, by a restore or a move.
 *
 * @param volumes selects among the bound volumes of the namespace
 * @param snapshot the name of the snapshot to restore; empty for the newest available one
 * @param node the name of the host for the new volumes; empty to choose one
 */
public record Replacement(Job.Type type, String namespace, Predicate<Source> volumes, String snapshot, String node) {
    /** @param target a namespace, or {@code namespace/claim} */
    public static Replacement of(Job.Type type, String target, String snapshot, String node) {
        return new Replacement(type, target.replaceFirst("/.*", ""), volume -> volume.matches(target), snapshot, node);
    }
}
