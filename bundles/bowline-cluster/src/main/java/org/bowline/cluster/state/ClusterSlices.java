package org.bowline.cluster.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.StolenHost;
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
 * Provides access to the slices that this module owns: the cluster, the pending role removals and the stolen hosts.
 * Thread-safe and non-blocking.
 */
public final class ClusterSlices {

    private final Group group;
    private final Slice<Cluster> clusters;
    private final Slice<PendingRoleRemoval> removals;
    private final Slice<StolenHost> thefts;
    private final Slice<IgnoredJson> contents;

    public ClusterSlices(Group group) {
        this.group = group;
        this.clusters = group.slice(Cluster.SLICE, Cluster.class);
        this.removals = group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);

        this.thefts = group.slice(StolenHost.SLICE, StolenHost.class);
        this.contents = group.slice(CatalogItem.SLICE, IgnoredJson.class);
    }

    /** See {@link Group#isRestoring}. */
    public boolean isRestoring() {
        return group.isRestoring();
    }

    /**
     * A consistent snapshot of the group and these slices.
     *
     * @param leaving the pending role removals, by host
     */
    public record Snapshot(
            GroupView view,
            Optional<Entry<Cluster>> entry,
            Map<HostId, Entry<PendingRoleRemoval>> leaving,
            List<StolenHost> stolen) {
        public boolean isStolen(HostId host) {
            return stolen.stream().anyMatch(one -> one.host().equals(host));
        }

        /** Returns the hosts that were stolen while the current cluster existed; none if there is no cluster. */
        public List<StolenHost> stolenFromCluster() {
            Optional<String> id = cluster().map(Cluster::id).map(ClusterIds::original);
            return stolen.stream()
                    .filter(host -> id.equals(Optional.of(ClusterIds.original(host.cluster()))))
                    .toList();
        }

        /** Returns the name of a host, even if it was unlinked before it had left the cluster. */
        public String name(HostId host) {
            return view.member(host)
                    .map(member -> member.facts().name())
                    .or(() -> stolen.stream()
                            .filter(one -> one.host().equals(host))
                            .map(StolenHost::name)
                            .findFirst())
                    .or(() -> node(host).map(Cluster.Node::name))
                    .orElse(host.value());
        }

        public Optional<Cluster> cluster() {
            return entry.map(Entry::value);
        }

        /** Returns the host's node, or empty if there is no cluster or the host is not in it. */
        public Optional<Cluster.Node> node(HostId host) {
            return cluster().flatMap(cluster -> cluster.node(host));
        }

        /** Returns a precondition that requires the cluster to be unchanged since this snapshot. */
        public Precondition unchanged() {
            return new Precondition(
                    Cluster.SLICE, Cluster.KEY, entry.map(Entry::revision).orElse(Precondition.ABSENT));
        }

        /**
         * Returns the address that other nodes use to connect to the host (its first address), or an empty string if
         * the host is not a member.
         */
        public String address(HostId host) {
            return view.member(host)
                    .flatMap(member -> member.facts().addresses().stream().findFirst())
                    .orElse("");
        }

        /** Returns the node's identity, address and role as seen by other nodes. */
        public Assignment.Peer peer(Cluster.Node node) {
            return new Assignment.Peer(node.host(), node.name(), address(node.host()), node.role(), node.number());
        }

        /** Returns the peer to expel. Unlike {@link #peer}, it has an address even if its host is unlinked. */
        public Assignment.Peer leavingPeer(Cluster.Node node) {
            return new Assignment.Peer(node.host(), node.name(), lastAddress(node), node.role(), node.number());
        }

        /** Returns a copy of the cluster that records the current address of each linked node. */
        public Cluster withAddresses(Cluster cluster) {
            List<Cluster.Node> nodes = cluster.nodes().stream()
                    .map(node -> node.withLastAddress(lastAddress(node)))
                    .toList();
            return cluster.with(cluster.phase(), nodes);
        }

        private String lastAddress(Cluster.Node node) {
            String current = address(node.host());
            return current.isEmpty() ? node.lastAddress() : current;
        }

        /** Whether this host is a voter and has not been superseded by a takeover. */
        public boolean canCommit() {
            return view.voter() && view.challenge().isEmpty();
        }
    }

    public Snapshot snapshot() {
        while (true) {
            GroupView before = group.view();
            Optional<Entry<Cluster>> cluster = clusters.get(Cluster.KEY);
            Map<HostId, Entry<PendingRoleRemoval>> leaving = leaving();
            List<StolenHost> stolen =
                    thefts.all().values().stream().map(Entry::value).toList();
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                return new Snapshot(after, cluster, leaving, stolen);
            }
        }
    }

    private Map<HostId, Entry<PendingRoleRemoval>> leaving() {
        Map<HostId, Entry<PendingRoleRemoval>> leaving = new TreeMap<>();
        removals.all().values().forEach(entry -> leaving.put(entry.value().host(), entry));
        return leaving;
    }

    /**
     * Returns a precondition that requires the item's catalog entry to be unchanged, or empty if the item is not in the
     * catalog.
     */
    public Optional<Precondition> inCatalog(Digest content) {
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

    /** Returns the changes that end all trust in a host. */
    public List<Change> unlink(StolenHost stolen) {
        return List.of(
                new Change.Expel(stolen.host(), 0), thefts.put(stolen.host().value(), stolen));
    }

    public Change removed(HostId host) {
        return removals.remove(host.value());
    }
}
