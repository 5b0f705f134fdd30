package org.bowline.cluster;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.group.Attempt;
import org.bowline.api.operation.Operation;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.state.ClusterIds;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Decides which changes can be cancelled: a creation, and a removal that waits for volumes or a successor. */
final class Cancellation {
    static final RefusalType REFUSED = RefusalType.of(
            "cluster-change-not-cancellable",
            409,
            "The change to the cluster cannot be cancelled",
            "Wait for it to finish, and then reverse it with another change.");

    private Cancellation() {}

    /** Refuses unless the operation with the given id is the unfinished creation of the cluster. */
    static void requireForming(ClusterView view, List<Operation> operations, String id) throws RefusedException {
        boolean forming = view.cluster()
                .filter(cluster -> cluster.state() == ClusterView.State.FORMING)
                .isPresent();
        if (!forming
                || operations.stream()
                        .noneMatch(
                                one -> one.id().equals(id) && one.cancelling().isPresent())) {
            throw refusal();
        }
    }

    private static RefusedException refusal() {
        return new RefusedException(
                REFUSED,
                "You can cancel only the creation of a cluster, or a removal that is waiting for volumes or a new node");
    }

    /** Returns the cluster with the given id if one of its removals can be cancelled. */
    static Optional<Cluster> evacuating(Snapshot snapshot, String id) {
        return snapshot.cluster()
                .filter(cluster -> ClusterIds.original(cluster.id()).equals(id))
                .filter(cluster -> cluster.phase() == Cluster.Phase.RUNNING)
                .filter(cluster -> cluster.nodes().stream().anyMatch(Cluster.Node::evacuating));
    }

    /**
     * Marks an operation as cancellable if it is waiting for an evacuation. It is then named after that removal,
     * because its other changes cannot be cancelled.
     */
    static Operation offer(Snapshot snapshot, Operation operation) {
        Optional<Cluster> cluster = evacuating(snapshot, operation.id());
        if (cluster.isEmpty()) {
            return operation;
        }
        return new Operation(
                operation.id(),
                operation.kind(),
                ClusterProgress.title(ClusterProgress.SCALE, cluster.get().name()),
                operation.status(),
                operation.since(),
                operation.ended(),
                operation.steps(),
                operation.reason(),
                Optional.of("The nodes that are waiting to leave stay in the cluster."
                        + " Moves that have started continue, and nodes that were added stay."));
    }

    /** Commits the cancellation. It conflicts with the end of an evacuation, so an expelled node is never kept. */
    static Cluster keepNodes(ClusterWriter writer, String id, Actor actor) throws IOException {
        return Attempt.retryOnConflict(() -> {
            Snapshot snapshot = writer.slices().snapshot();
            RefusedException.throwIf(snapshot.view().cannotChange(Instant.now()));
            Cluster cluster = evacuating(snapshot, id).orElseThrow(Cancellation::refusal);
            List<Cluster.Node> nodes = cluster.nodes().stream()
                    .map(node -> node.evacuating() ? node.withStage(Cluster.Stage.JOINED, "") : node)
                    .toList();
            return writer.commit(cluster.with(cluster.phase(), nodes), List.of(), List.of(snapshot.unchanged()), actor);
        });
    }
}
