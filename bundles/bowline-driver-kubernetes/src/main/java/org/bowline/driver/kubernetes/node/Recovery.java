package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * The latest request to rebuild etcd from one node. It is stored in the group's state, so nodes that are off carry it
 * out when they return.
 *
 * @param cluster the cluster id
 * @param epoch increases with each request
 * @param seed the node whose data is kept; all other members join it without data
 * @param snapshot the name of the seed's snapshot to restore; empty to keep its current data
 */
public record Recovery(String cluster, long epoch, HostId seed, String snapshot) {
    private static final String SLICE = "kubernetes-recovery";
    private static final String KEY = "latest";

    /** Returns the latest recovery of the node's cluster. */
    public static Optional<Recovery> latest(Group group, NodeSpec spec) {
        return group.slice(SLICE, Recovery.class)
                .get(KEY)
                .map(Entry::value)
                .filter(one -> one.cluster().equals(spec.assignment().cluster()));
    }

    /** Commits a recovery with this node as the seed. */
    public static void start(Group group, NodeSpec spec, String snapshot, Actor actor) throws IOException {
        // The generation orders two recoveries that were made without knowledge of each other.
        long last = Math.max(
                group.view().generation() * 1000,
                latest(group, spec).map(Recovery::epoch).orElse(0L));
        Recovery recovery =
                new Recovery(spec.assignment().cluster(), last + 1, spec.self().host(), snapshot);
        group.commit(Commit.of(actor, group.slice(SLICE, Recovery.class).put(KEY, recovery)));
    }
}
