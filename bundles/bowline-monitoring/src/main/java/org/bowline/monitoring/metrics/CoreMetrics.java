package org.bowline.monitoring.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.ContentTraffic;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The metrics of the core modules. The metric names are documented, and dashboards depend on them. */
public final class CoreMetrics {
    private CoreMetrics() {}

    @Component(property = MetricSource.MODULE + "=group")
    public static final class GroupMetrics implements MetricSource {
        private final Group group;

        @Activate
        public GroupMetrics(@Reference Group group) {
            this.group = group;
        }

        @Override
        public void collect(Metrics out) {
            GroupView view = group.view();
            out.gauge(
                    "bowline_info",
                    "Identifies this host.",
                    1,
                    "host",
                    view.name(view.self()),
                    "id",
                    view.self().value(),
                    "group_id",
                    view.id(),
                    "version",
                    view.member(view.self()).map(self -> self.facts().version()).orElse(""));
            out.gauge("bowline_group_generation", "Group generation; increases with each takeover.", view.generation());
            out.gauge("bowline_raft_applied_revision", "The latest revision applied by this host.", view.revision());
            flag(out, "bowline_raft_is_voter", "Whether this host is a Raft voter.", view.voter());
            flag(out, "bowline_raft_is_leader", "Whether this host is the Raft leader.", view.leads());
            out.gauge(
                    "bowline_raft_voters",
                    "Number of Raft voters.",
                    view.voters().size());
            out.gauge(
                    "bowline_raft_silent_voters",
                    "Number of voters that this voter cannot reach.",
                    view.silent().size());
            out.gauge(
                    "bowline_raft_leader_lost_seconds",
                    "How long this host has been without a leader or a quorum.",
                    view.leaderLost().orElse(Duration.ZERO).toMillis() / 1e3);
        }
    }

    @Component(property = MetricSource.MODULE + "=pairing")
    public static final class HostMetrics implements MetricSource {
        private final Pairing pairing;

        @Activate
        public HostMetrics(@Reference Pairing pairing) {
            this.pairing = pairing;
        }

        @Override
        public void collect(Metrics out) {
            List<HostRow> rows = pairing.hosts();
            states(
                    out,
                    "bowline_hosts",
                    "Number of linked hosts in each health state.",
                    List.of("healthy", "unhealthy", "unreachable"),
                    rows.stream().map(row -> row.health().state()));
            states(
                    out,
                    "bowline_content_hosts",
                    "Number of linked hosts in each sync state.",
                    List.of("synced", "syncing", "not-synced"),
                    rows.stream().map(row -> row.content().state()));
            // Only leaders export this metric; otherwise the number of series would grow quadratically with the number
            // of hosts.
            if (rows.stream().anyMatch(row -> row.self() && row.leader())) {
                for (HostRow row : rows) {
                    int reachable = row.health().state().equals("unreachable") ? 0 : 1;
                    out.gauge(
                            "bowline_host_reachable",
                            "Whether the host is reachable from this leader.",
                            reachable,
                            "host",
                            row.name(),
                            "id",
                            row.id().value());
                }
            }
        }
    }

    @Component(property = MetricSource.MODULE + "=content")
    public static final class ContentMetrics implements MetricSource {
        private final Catalog catalog;
        private final ContentStore store;
        private final ContentTraffic traffic;

        @Activate
        public ContentMetrics(
                @Reference Catalog catalog, @Reference ContentStore store, @Reference ContentTraffic traffic) {
            this.catalog = catalog;
            this.store = store;
            this.traffic = traffic;
        }

        @Override
        public void collect(Metrics out) {
            ContentStore.Space space = store.space();
            out.gauge("bowline_store_used_bytes", "Bytes used by chunks and uploads.", space.used());
            out.gauge("bowline_store_free_bytes", "Bytes available in the store.", space.free());
            List<CatalogItem> items = catalog.items();
            Set<Digest> held = store.digests();
            out.gauge("bowline_content_items", "Content items in the catalog.", items.size());
            out.gauge(
                    "bowline_content_wanted_bytes",
                    "Total size of the content in the catalog.",
                    items.stream().mapToLong(CatalogItem::size).sum());
            out.gauge(
                    "bowline_content_held_bytes",
                    "Size of the content that is fully synced to this host.",
                    items.stream()
                            .filter(item -> held.contains(item.digest()))
                            .mapToLong(CatalogItem::size)
                            .sum());
            out.counter("bowline_content_received_bytes_total", "Bytes received from other hosts.", traffic.received());
            out.counter("bowline_content_sent_bytes_total", "Bytes sent to other hosts.", traffic.sent());
        }
    }

    @Component(property = MetricSource.MODULE + "=update")
    public static final class UpdateMetrics implements MetricSource {
        private final Updates updates;

        @Activate
        public UpdateMetrics(@Reference Updates updates) {
            this.updates = updates;
        }

        @Override
        public void collect(Metrics out) {
            UpdatesView view = updates.view();
            states(
                    out,
                    "bowline_rollout_state",
                    "1 if the latest rollout is in this state, otherwise 0.",
                    RolloutView.State.values(),
                    view.rollout().stream().map(RolloutView::state));
            states(
                    out,
                    "bowline_rollout_hosts",
                    "Number of hosts in each state in the latest rollout.",
                    HostRollout.State.values(),
                    view.rollout().stream()
                            .flatMap(rollout -> rollout.lanes().stream().map(HostRollout::state)));
            out.gauge(
                    "bowline_update_outdated_hosts",
                    "Number of hosts that are not running the desired release.",
                    view.hosts().stream()
                            .filter(host -> !host.upToDate().orElse(true))
                            .count());
            flag(
                    out,
                    "bowline_update_frozen",
                    "Whether rollouts are frozen.",
                    view.frozen().isPresent());
        }
    }

    @Component(property = MetricSource.MODULE + "=cluster")
    public static final class ClusterMetrics implements MetricSource {
        private final Clusters clusters;

        @Activate
        public ClusterMetrics(@Reference Clusters clusters) {
            this.clusters = clusters;
        }

        @Override
        public void collect(Metrics out) {
            states(
                    out,
                    "bowline_cluster_nodes",
                    "Number of cluster nodes in each state.",
                    ClusterView.NodeState.values(),
                    clusters.view().cluster().stream()
                            .flatMap(cluster -> cluster.nodes().stream().map(ClusterView.Node::state)));
        }
    }

    private static void flag(Metrics out, String name, String help, boolean value) {
        out.gauge(name, help, value ? 1 : 0);
    }

    /** Writes a count for each state. Unused states are reported as 0, so that the set of series stays constant. */
    private static void states(Metrics out, String name, String help, List<String> possible, Stream<String> found) {
        Map<String, Integer> counts = new TreeMap<>();
        possible.forEach(state -> counts.put(state, 0));
        found.forEach(state -> counts.merge(state, 1, Integer::sum));
        counts.forEach((state, count) -> out.gauge(name, help, count, "state", state));
    }

    /** Writes a count for each enum constant, using the same state names as the REST API. */
    private static <E extends Enum<E>> void states(
            Metrics out, String name, String help, E[] possible, Stream<E> found) {
        states(out, name, help, Stream.of(possible).map(CoreMetrics::label).toList(), found.map(CoreMetrics::label));
    }

    private static String label(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
