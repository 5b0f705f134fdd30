package org.bowline.shell.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Node;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.LinkedHosts;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.spi.shell.ServiceWait;

/**
 * Waits for the cluster's nodes to settle, printing their state changes along the way.
 *
 * @param hosts used to find the hosts that have not left the cluster yet
 */
record ClusterFollower(CommandOutput out, ServiceLookup services, Supplier<LinkedHosts> hosts) {
    static final String STOPPED = "The upgrade stopped because a node failed. Check the node with cluster:logs,"
            + " or run cluster:rollback.";

    private static final Duration USUAL_JOIN = Duration.ofMinutes(2); // three nodes need up to 90 s on two busy cores

    /**
     * Waits until the change has finished or the time limit has expired.
     *
     * @return the exit code
     */
    int follow(Duration limit) throws RefusedException, InterruptedException {
        return awaitSettled(limit).map(this::report).orElseGet(this::timedOut);
    }

    /** Like {@link #follow(Duration)}, but fails if someone has cancelled or reverted the given change. */
    int follow(ClusterChange change, Duration limit) throws RefusedException, InterruptedException {
        LinkedHosts names = hosts.get(); // read first, because a host that is removed as stolen is also unlinked
        Optional<ClusterView> settled = awaitSettled(limit);
        if (settled.isEmpty()) {
            return timedOut();
        }
        Optional<String> failure = failure(change, settled.get(), names);
        if (failure.isPresent()) {
            out.warn(failure.get());
            return BowlineCommand.REFUSED;
        }
        return report(settled.get());
    }

    /** The status of the cluster's operation cannot tell, because concurrent changes share it. */
    private static Optional<String> failure(ClusterChange change, ClusterView settled, LinkedHosts names) {
        if (settled.cluster().isEmpty()) {
            return change instanceof ClusterChange.Delete
                    ? Optional.empty()
                    : Optional.of("The cluster was deleted before the change had finished.");
        }
        ClusterView.Details cluster = settled.cluster().get();
        if (cluster.state() == ClusterView.State.UPGRADE_STOPPED) {
            return Optional.empty(); // the change may still continue
        }
        Map<HostId, String> nodes = cluster.nodes().stream().collect(Collectors.toMap(Node::host, Node::name));
        if (change instanceof ClusterChange.Departure departure && nodes.containsKey(departure.node())) {
            return Optional.of(nodes.get(departure.node())
                    + " is still a node. Its removal was cancelled, or it was added again.");
        }
        String removed = joining(change).stream()
                .filter(host -> !nodes.containsKey(host))
                .map(names::name)
                .sorted()
                .collect(Collectors.joining(", "));
        if (!removed.isEmpty()) {
            return Optional.of("These new nodes were removed before the change had finished: " + removed + ".");
        }
        if (change instanceof ClusterChange.Upgrade upgrade
                && !cluster.content().equals(Optional.of(upgrade.content()))) {
            return Optional.of("The upgrade was reverted, and the cluster runs " + cluster.provider() + ".");
        }
        return Optional.empty();
    }

    private static Set<HostId> joining(ClusterChange change) {
        if (change instanceof ClusterChange.Create create) {
            return create.nodes().keySet();
        }
        if (change instanceof ClusterChange.Add add) {
            return add.nodes().keySet();
        }
        return change instanceof ClusterChange.Replace replace ? Set.of(replace.by()) : Set.of();
    }

    private Optional<ClusterView> awaitSettled(Duration limit) throws RefusedException, InterruptedException {
        long start = System.nanoTime();
        return new ServiceWait<>(services, Clusters.class, Clusters::watch)
                .follow(
                        "The cluster",
                        clusters -> Optional.of(clusters.view()),
                        view -> show(view, Duration.ofNanos(System.nanoTime() - start)),
                        ClusterView::settled,
                        limit);
    }

    private int timedOut() {
        out.warn("The change is still in progress. Check cluster:status.");
        return BowlineCommand.TIMEOUT;
    }

    private int report(ClusterView view) {
        if (view.cluster().isEmpty()) {
            return deleted();
        }
        if (view.cluster().get().state() == ClusterView.State.UPGRADE_STOPPED) {
            out.warn(STOPPED);
            return BowlineCommand.PARTIAL_FAILURE;
        }
        int nodes = view.cluster().get().nodes().size();
        out.progress("%s has %d node%s.", view.cluster().get().name(), nodes, nodes == 1 ? "" : "s");
        Optional<String> degraded = view.cluster().get().degraded();
        int exitCode = exitCode(view);
        if (exitCode != BowlineCommand.OK && degraded.isPresent()) {
            out.warn(view.cluster().get().name() + " is degraded: " + degraded.get());
        }
        return exitCode;
    }

    /** Reports that the cluster was deleted, without waiting for unreachable hosts. */
    private int deleted() {
        String unreachable = hosts.get().rows().stream()
                .filter(host -> host.status() == HostRow.Status.DELETING)
                .map(HostRow::name)
                .collect(Collectors.joining(", "));
        if (unreachable.isEmpty()) {
            out.progress("The cluster was deleted, and its hosts are Ready.");
            return BowlineCommand.OK;
        }
        out.progress(
                "The cluster was deleted, but these hosts are unreachable and have not left it yet: %s."
                        + " They will leave the cluster when they reconnect.",
                unreachable);
        return BowlineCommand.PARTIAL_FAILURE;
    }

    private void show(ClusterView view, Duration waited) {
        view.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .forEach(node -> out.progressOf(
                        node.host(),
                        "  %s %s%s",
                        node.name(),
                        state(node),
                        showsReason(node.state(), waited) && !node.reason().isEmpty() ? ": " + node.reason() : ""));
        view.cluster().stream()
                .flatMap(cluster -> cluster.pending().stream())
                .forEach(work -> out.progressOf(work, "  %s", work));
    }

    /** A joining node fails a dozen checks on its way, which would look like errors. They matter if it is slow. */
    static boolean showsReason(NodeState state, Duration waited) {
        return state != NodeState.JOINING || waited.compareTo(USUAL_JOIN) > 0;
    }

    /** Returns the exit code for this view: 9 if a node is unreachable, has failed or reports a problem. */
    static int exitCode(ClusterView view) {
        boolean healthy = view.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .allMatch(node ->
                        (node.state() == NodeState.RUNNING && node.reason().isEmpty()) || isChanging(node));
        return healthy ? BowlineCommand.OK : BowlineCommand.PARTIAL_FAILURE;
    }

    static ColouredText state(Node node) {
        boolean running = node.state() == NodeState.RUNNING;
        return ColouredText.state(node.state(), running && node.reason().isEmpty(), running || isChanging(node));
    }

    private static boolean isChanging(Node node) {
        return switch (node.state()) {
            case WAITING, JOINING, STARTING, UNHEALTHY, UPGRADING, ROTATING, LEAVING -> true;
            case RUNNING, FAILED, AWAY -> false;
        };
    }
}
