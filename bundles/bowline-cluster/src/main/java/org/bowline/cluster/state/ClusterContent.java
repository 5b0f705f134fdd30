package org.bowline.cluster.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports the content and images that the cluster is using. This covers every version currently running on a node, as
 * well as the version that a rollback would restore.
 */
@Component
public final class ClusterContent implements ContentUser {
    private final ClusterSlices slices;

    @Activate
    public ClusterContent(@Reference Group group) {
        slices = new ClusterSlices(group);
    }

    @Override
    public Needs needs() {
        ClusterSlices.Snapshot snapshot = slices.snapshot();
        Map<Digest, String> users = new HashMap<>();
        snapshot.cluster().ifPresent(cluster -> {
            String user = "cluster " + cluster.name();
            add(users, cluster.provider(), user);
            cluster.upgrade().steps().forEach(step -> add(users, step.version(), user + " until its upgrade finishes"));
            add(users, cluster.upgrade().previous(), user + " for a rollback");
        });
        return new Needs(users, List.of(snapshot.unchanged()));
    }

    private static void add(Map<Digest, String> users, Cluster.@Nullable Provider version, String user) {
        if (version != null && version.content() != null) {
            users.putIfAbsent(version.content(), user);
            version.images().values().forEach(image -> users.putIfAbsent(image, user));
        }
    }
}
