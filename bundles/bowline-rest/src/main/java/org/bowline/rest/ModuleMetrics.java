package org.bowline.rest;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.ContentTraffic;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.monitoring.HealthChecks;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One scrape of the modules that are there now. docs/monitoring.md lists each metric; their names do not change. */
final class ModuleMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ModuleMetrics.class);

    private final MetricsText all;
    private final Map<String, Integer> up = new HashMap<>();

    private interface Reader<T> {
        void write(MetricsText out, T service) throws RefusedException;
    }

    private ModuleMetrics(MetricsText all) {
        this.all = all;
    }

    static void write(MetricsText out, ModuleServices services) {
        ModuleMetrics scrape = new ModuleMetrics(out);
        ContentStore store = services.store;
        scrape.read("group", services.group, ModuleMetrics::group);
        scrape.read("pairing", services.pairing, ModuleMetrics::hosts);
        scrape.read("content", store, ModuleMetrics::store);
        if (store != null) {
            scrape.read("content", services.catalog, (part, catalog) -> catalog(part, catalog, store));
        }
        scrape.read("content", services.traffic, ModuleMetrics::traffic);
        scrape.read("update", services.updates, ModuleMetrics::updates);
        scrape.read("cluster", services.clusters, ModuleMetrics::cluster);
        scrape.read("monitoring", services.health, ModuleMetrics::health);
        out.gauges("bowline_module_up", "Whether the module answered this scrape.", "module", scrape.up);
    }

    /** A service that is away or fails has no metrics in this scrape; the others have theirs. */
    private <T> void read(String module, @Nullable T service, Reader<T> metrics) {
        boolean answered = false;
        if (service != null) {
            try {
                MetricsText part = new MetricsText();
                metrics.write(part, service);
                all.add(part);
                answered = true;
            } catch (RefusedException | RuntimeException e) {
                LOG.debug("The module {} has no metrics now; bowline_module_up says so", module, e);
            }
        }
        up.merge(module, answered ? 1 : 0, Math::min);
    }

    private static void group(MetricsText out, Group group) {
        GroupView view = group.view();
        out.gauge(
                "bowline_info",
                "Which host this is.",
                1,
                "host",
                view.name(view.self()),
                "id",
                view.self().value(),
                "group_id",
                view.id(),
                "version",
                view.member(view.self()).map(self -> self.facts().version()).orElse(""));
        out.gauge("bowline_group_generation", "One more with each takeover.", view.generation());
        out.gauge("bowline_raft_applied_revision", "The newest change that this host has applied.", view.revision());
        out.flag("bowline_raft_is_voter", "Whether this host takes part in Raft.", view.voter());
        out.flag("bowline_raft_is_leader", "Whether this host orders the changes.", view.leads());
        out.gauge(
                "bowline_raft_voters",
                "Hosts that take part in Raft.",
                view.voters().size());
        out.gauge(
                "bowline_raft_silent_voters",
                "Voters that do not answer this voter.",
                view.silent().size());
        out.gauge(
                "bowline_raft_leader_lost_seconds",
                "For how long this host has had no leader, or no majority.",
                view.leaderLost().orElse(Duration.ZERO).toMillis() / 1e3);
    }

    private static void hosts(MetricsText out, Pairing pairing) {
        List<HostRow> rows = pairing.hosts();
        out.states(
                "bowline_hosts",
                "Linked hosts by health.",
                List.of("healthy", "unhealthy", "unreachable"),
                rows.stream().map(row -> row.health().state()));
        out.states(
                "bowline_content_hosts",
                "Linked hosts by the state of their content.",
                List.of("synced", "syncing", "not-synced"),
                rows.stream().map(row -> row.content().state()));
        // Only leaders have it: on all hosts, the number of series would grow with the square of their number.
        if (rows.stream().anyMatch(row -> row.self() && row.leader())) {
            String name = "bowline_host_reachable";
            out.metric(name, "gauge", "Whether this leader hears that host.");
            for (HostRow row : rows) {
                int reachable = row.health().state().equals("unreachable") ? 0 : 1;
                out.sample(name, reachable, "host", row.name(), "id", row.id().value());
            }
        }
    }

    private static void health(MetricsText out, HealthChecks checks) throws RefusedException {
        Map<String, Integer> passed = new HashMap<>();
        checks.run("*").forEach(result -> passed.merge(result.name(), result.healthy() ? 1 : 0, Math::min));
        out.gauges("bowline_health_check_ok", "Whether this health check of this host passes.", "check", passed);
    }

    private static void store(MetricsText out, ContentStore store) {
        ContentStore.Space space = store.space();
        out.gauge("bowline_store_used_bytes", "Bytes that chunks and uploads take.", space.used());
        out.gauge("bowline_store_free_bytes", "Bytes that can still be stored.", space.free());
    }

    private static void catalog(MetricsText out, Catalog catalog, ContentStore store) {
        List<CatalogItem> items = catalog.items();
        Set<Digest> held = store.held();
        out.gauge("bowline_content_items", "Content bundles of the group.", items.size());
        out.gauge(
                "bowline_content_wanted_bytes",
                "Size of the content of the group.",
                items.stream().mapToLong(CatalogItem::size).sum());
        out.gauge(
                "bowline_content_held_bytes",
                "Size of the part of it that is whole on this host.",
                items.stream()
                        .filter(item -> held.contains(item.digest()))
                        .mapToLong(CatalogItem::size)
                        .sum());
    }

    private static void traffic(MetricsText out, ContentTraffic traffic) {
        out.counter("bowline_content_received_bytes_total", "Content that came from other hosts.", traffic.received());
        out.counter("bowline_content_sent_bytes_total", "Content that went to other hosts.", traffic.sent());
    }

    private static void updates(MetricsText out, Updates updates) {
        UpdatesView view = updates.view();
        out.states(
                "bowline_rollout_state",
                "1 for the state of the newest rollout.",
                RolloutView.State.values(),
                view.rollout().stream().map(RolloutView::state));
        out.states(
                "bowline_rollout_hosts",
                "Hosts by their state in the newest rollout.",
                HostRollout.State.values(),
                view.rollout().stream()
                        .flatMap(rollout -> rollout.lanes().stream().map(HostRollout::state)));
        out.gauge(
                "bowline_update_outdated_hosts",
                "Hosts that do not run the release that the group wants.",
                view.hosts().stream()
                        .filter(host -> !host.upToDate().orElse(true))
                        .count());
        out.flag(
                "bowline_update_frozen",
                "Whether rollouts are forbidden.",
                view.frozen().isPresent());
    }

    private static void cluster(MetricsText out, Clusters clusters) {
        out.states(
                "bowline_cluster_nodes",
                "Nodes of the cluster by state.",
                ClusterView.NodeState.values(),
                clusters.view().cluster().stream()
                        .flatMap(cluster -> cluster.nodes().stream().map(ClusterView.Node::state)));
    }
}
