package org.bowline.driver.kubernetes.access;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.driver.kubernetes.pki.ClusterKeys;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code authorization.yaml}, with which this node's API server denies removed nodes and revoked kubeconfigs,
 * whatever bindings they have. Not thread-safe.
 */
public final class Authorization {
    private static final String FILE = "authorization.yaml";
    private static final int MAX_REVOKED = 1000; // a takeover misses only the latest revocations

    /**
     * The newest list that this node has seen. Older ones reappear while the log is replayed after a restart.
     *
     * @param revoked the ids that have left the list, latest first. A takeover can list them again
     */
    private record Seen(String group, long revision, KubeconfigList list, List<String> revoked) {
        Seen followedBy(Seen next) {
            Stream<String> removed = list.items().stream()
                    .filter(one ->
                            next.list.covers(one.id()) && !next.list.items().contains(one))
                    .map(IssuedKubeconfig::id);
            List<String> ids = next.group.equals(group)
                    ? Stream.concat(removed, revoked.stream())
                            .limit(MAX_REVOKED)
                            .toList()
                    : revoked;
            return new Seen(next.group, next.revision, next.list, ids);
        }
    }

    private final Group group;
    private final KubeconfigStore store;
    private final StateFile file;
    private @Nullable Seen seen;
    private @Nullable Seen saved;

    public Authorization(Group group, NodePaths paths) {
        this.group = group;
        store = new KubeconfigStore(group);
        file = new StateFile(paths.node().resolve("kubeconfigs.json"));
    }

    /** Brings the file of a control-plane node up to date. A revocation takes effect even if the disk is full. */
    public void update(NodeSpec spec) throws IOException {
        NodePaths.writeConfig(FILE, render(spec, Instant.now()));
        save();
    }

    String render(NodeSpec spec, Instant now) throws IOException {
        Seen newest = newest(spec.assignment().cluster());
        KubeconfigList list = newest.list();
        Stream<String> users = list.items().stream()
                .filter(one -> !newest.revoked().contains(one.id()))
                .filter(one -> !one.grant().hasExpired(now) && !one.grant().isSuspended(now))
                .map(IssuedKubeconfig::user);
        Stream<String> groups = spec.nodes().stream().map(node -> ClusterKeys.HOST_GROUP + node.host());
        return Templates.render(
                FILE,
                Map.of(
                        "config",
                        NodePaths.CONFIG,
                        "prefix",
                        ClusterKeys.HOST_GROUP,
                        "groups",
                        quoted(groups),
                        "userPrefix",
                        IssuedKubeconfig.USER_PREFIX,
                        "newest",
                        list.newest(),
                        "users",
                        quoted(users)));
    }

    void save() throws IOException {
        if (seen != null && !seen.equals(saved)) {
            file.write(Json.bytes(seen));
            saved = seen;
        }
    }

    private Seen newest(String cluster) throws IOException {
        GroupView view = group.view();
        Seen current = new Seen(view.id(), store.revision(), store.read(cluster), List.of());
        if (seen == null) {
            seen = file.readOrDelete(bytes -> Json.read(bytes, Seen.class)).orElse(current);
        }
        boolean older = current.group().equals(seen.group()) && current.revision() < seen.revision();
        if (view.hasState() && !older) {
            seen = seen.followedBy(current);
        }
        return seen;
    }

    private static String quoted(Stream<String> names) {
        return names.map(name -> "'" + name + "'").collect(Collectors.joining(", "));
    }
}
