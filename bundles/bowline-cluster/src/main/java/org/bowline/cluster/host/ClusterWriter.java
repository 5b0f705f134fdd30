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
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.state.ClusterSlices;

/**
 * Writes the cluster into the log as it is wanted. The secret of a new one is on this disk before anybody can ask for
 * it. Safe for use by any thread.
 */
public record ClusterWriter(Group group, ClusterSlices slices, ClusterSecrets secrets) {
    /**
     * One entry, or none. Waits as {@link Group#commit} does, and fails like it.
     *
     * @param leaving hosts whose role ends with this entry
     * @return the cluster as it is in the log
     */
    public Cluster commit(
            Cluster wanted, List<PendingRoleRemoval> leaving, List<Precondition> preconditions, Actor actor)
            throws IOException {
        boolean isNew = wanted.secretHash().isEmpty();
        Cluster next = isNew ? wanted.withSecret(secrets.create(wanted.id())) : wanted;
        List<Change> changes = new ArrayList<>();
        changes.add(slices.put(next));
        leaving.forEach(removal -> changes.add(slices.put(removal)));
        try {
            group.commit(new Commit(changes, preconditions, actor));
        } catch (RefusedException e) {
            if (isNew && e.refusal() != Refusal.NO_QUORUM) { // which may come true
                secrets.forget(next.id());
            }
            throw e;
        }
        return next;
    }

    /** Nodes before anything has begun: that host begins the cluster, and the others join it. */
    public static List<Node> begunBy(HostId first, List<Node> nodes) {
        return nodes.stream()
                .map(node -> begun(node, node.host().equals(first)))
                .sorted(Comparator.comparing(node -> !node.first()))
                .toList();
    }

    private static Node begun(Node node, boolean first) {
        Stage stage = first ? Stage.JOINING : Stage.WAITING;
        return new Node(node.host(), node.link(), node.role(), first, stage, "", node.restarts());
    }
}
