package org.bowline.driver.kubernetes.access;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;

/**
 * The kubeconfigs in the group's state, where an etcd restore cannot change them. Thread-safe; changes block on the
 * commit.
 */
public final class KubeconfigStore {
    private static final String KEY = "all";
    private static final int MAX_KUBECONFIGS = 200;

    private final Group group;
    private final Slice<KubeconfigList> slice;

    public KubeconfigStore(Group group) {
        this.group = group;
        slice = group.slice("kubernetes-kubeconfigs", KubeconfigList.class);
    }

    /** Returns the kubeconfigs of a cluster. Those that a takeover has forgotten count as revoked. */
    public KubeconfigList read(String cluster) {
        GroupView view = group.view();
        KubeconfigList stored = slice.get(KEY)
                .map(Entry::value)
                .filter(list -> list.cluster().equals(cluster))
                .orElseGet(() -> new KubeconfigList(cluster, "", List.of()));
        String start = idPrefix(view);
        return view.hasState() && !stored.covers(start) ? new KubeconfigList(cluster, start, stored.items()) : stored;
    }

    /** Returns the group's revision at the last change. */
    long revision() {
        return slice.get(KEY).map(Entry::revision).orElse(0L);
    }

    public IssuedKubeconfig add(String cluster, Grant grant, IssuedKubeconfig.Owner owner, String issuer, Actor actor)
            throws IOException {
        return Attempt.retryOnConflict(() -> {
            Precondition unchanged = unchanged();
            List<IssuedKubeconfig> items = new ArrayList<>(read(cluster).items());
            if (items.size() >= MAX_KUBECONFIGS) {
                throw new RefusedException(
                        Refusal.REQUEST_INVALID,
                        "The limit of " + MAX_KUBECONFIGS + " kubeconfigs has been reached. Revoke one first");
            }
            // The random part distinguishes the ids of two sites that were restored from one backup.
            String id = "%s%08x%08x".formatted(idPrefix(group.view()), revision(), new SecureRandom().nextInt());
            IssuedKubeconfig issued = new IssuedKubeconfig(id, grant, owner, issuer);
            items.add(issued);
            commit(new KubeconfigList(cluster, id, items), unchanged, actor);
            return issued;
        });
    }

    /** Removes a record and returns it, or refuses with {@code NOT_FOUND}. */
    public IssuedKubeconfig remove(String cluster, String id, Actor actor) throws IOException {
        return Attempt.retryOnConflict(() -> {
            Precondition unchanged = unchanged();
            KubeconfigList list = read(cluster);
            IssuedKubeconfig removed = list.items().stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "No kubeconfig has the id " + id));
            List<IssuedKubeconfig> rest = new ArrayList<>(list.items());
            rest.remove(removed);
            commit(new KubeconfigList(cluster, list.newest(), rest), unchanged, actor);
            return removed;
        });
    }

    private static String idPrefix(GroupView view) {
        return "%04x".formatted(view.generation());
    }

    private Precondition unchanged() {
        return slice.get(KEY).map(entry -> slice.unchanged(KEY, entry)).orElse(slice.absent(KEY));
    }

    private void commit(KubeconfigList next, Precondition unchanged, Actor actor) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        group.commit(new Commit(List.of(slice.put(KEY, next)), List.of(unchanged), actor));
    }
}
