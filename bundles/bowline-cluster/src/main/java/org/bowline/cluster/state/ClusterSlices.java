package org.bowline.cluster.state;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.base.json.IgnoredJson;

/**
 * The slices of this module, which it alone writes: the cluster, and those who have left one. Safe for use by any
 * thread; no call waits.
 */
public final class ClusterSlices {

    private final Group group;
    private final Slice<Cluster> clusters;
    private final Slice<PendingRoleRemoval> removals;
    private final Slice<IgnoredJson> contents;

    public ClusterSlices(Group group) {
        this.group = group;
        this.clusters = group.slice(Cluster.SLICE, Cluster.class);
        this.removals = group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);

        this.contents = group.slice(CatalogItem.SLICE, IgnoredJson.class);
    }

    /** As {@link Group#isRestoring}. */
    public boolean isRestoring() {
        return group.isRestoring();
    }

    /**
     * All of it, as of one moment.
     *
     * @param leaving by host
     */
    public record Snapshot(
            GroupView view, Optional<Entry<Cluster>> entry, Map<HostId, Entry<PendingRoleRemoval>> leaving) {
        public Optional<Cluster> cluster() {
            return entry.map(Entry::value);
        }

        /** Empty if there is no cluster, or that host is not in it. */
        public Optional<Cluster.Node> node(HostId host) {
            return cluster().flatMap(cluster -> cluster.node(host));
        }

        /** Holds as long as nobody has changed the cluster since. */
        public Precondition unchanged() {
            return new Precondition(
                    Cluster.SLICE, Cluster.KEY, entry.map(Entry::revision).orElse(Precondition.ABSENT));
        }

        /** The first address of that host, at which other nodes reach it; empty if it is no member. */
        public String address(HostId host) {
            return view.member(host)
                    .flatMap(member -> member.facts().addresses().stream().findFirst())
                    .orElse("");
        }

        /** A node as the others see it. */
        public Assignment.Peer peer(Cluster.Node node) {
            return new Assignment.Peer(node.host(), view.name(node.host()), address(node.host()), node.role());
        }

        /** Whether this host takes part in decisions and may change something. */
        public boolean decides() {
            return view.voter() && view.challenge().isEmpty();
        }
    }

    public Snapshot snapshot() {
        while (true) {
            GroupView before = group.view();
            Optional<Entry<Cluster>> cluster = clusters.get(Cluster.KEY);
            Map<HostId, Entry<PendingRoleRemoval>> leaving = leaving();
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                return new Snapshot(after, cluster, leaving);
            }
        }
    }

    private Map<HostId, Entry<PendingRoleRemoval>> leaving() {
        Map<HostId, Entry<PendingRoleRemoval>> leaving = new TreeMap<>();
        removals.all().values().forEach(entry -> leaving.put(entry.value().host(), entry));
        return leaving;
    }

    /** Holds as long as the group lists that content as it does now; empty if it does not. */
    public Optional<Precondition> listed(Digest content) {
        return contents.get(content.value()).map(entry -> contents.unchanged(content.value(), entry));
    }

    public Change put(Cluster cluster) {
        return clusters.put(Cluster.KEY, cluster);
    }

    public Change delete() {
        return clusters.remove(Cluster.KEY);
    }

    public Change put(PendingRoleRemoval removal) {
        return removals.put(removal.host().value(), removal);
    }

    public Change removed(HostId host) {
        return removals.remove(host.value());
    }
}
