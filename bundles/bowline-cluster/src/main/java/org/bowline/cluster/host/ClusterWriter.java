package org.bowline.cluster.host;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.RotationProgress;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.state.ClusterSlices;

/**
 * Commits the desired state of the cluster to the replicated log. The secret of a new cluster is written to disk first,
 * so it exists before any node can request it. Thread-safe.
 */
public record ClusterWriter(Group group, ClusterSlices slices, ClusterSecrets secrets) {
    /**
     * Commits the change atomically. Blocks and fails in the same way as {@link Group#commit}.
     *
     * @param others the other changes of the same log entry
     * @return the committed cluster
     */
    public Cluster commit(Cluster desired, List<Change> others, List<Precondition> preconditions, Actor actor)
            throws IOException {
        boolean isNew = desired.secretHash().isEmpty();
        Cluster next = isNew ? withFirstSecret(desired) : desired;
        List<Change> changes = new ArrayList<>();
        changes.add(slices.put(next));
        changes.addAll(others);
        try {
            group.commit(new Commit(changes, preconditions, actor));
        } catch (RefusedException e) {
            if (isNew && e.refusal() != Refusal.NO_QUORUM) { // without a quorum, the entry may still be committed
                secrets.forget(next.id());
            }
            throw e;
        }
        return next;
    }

    /** Records the generation, because only a later takeover can bring back a replaced secret. */
    private Cluster withFirstSecret(Cluster cluster) throws IOException {
        return cluster.withSecret(secrets.create(cluster.id()))
                .withRotation(new RotationProgress(false, false, group.view().generation()));
    }

    /** Resets the nodes to their initial stages: the given host bootstraps the cluster and the others wait to join. */
    public static List<Node> bootstrappedBy(HostId first, List<Node> nodes) {
        return nodes.stream()
                .map(node -> initialNode(node, node.host().equals(first)))
                .sorted(Comparator.comparing(node -> !node.first()))
                .toList();
    }

    private static Node initialNode(Node node, boolean first) {
        Stage stage = first ? Stage.JOINING : Stage.WAITING;
        return new Node(
                node.host(),
                node.link(),
                node.role(),
                first,
                stage,
                "",
                node.restarts(),
                node.name(),
                node.number(),
                false);
    }
}
