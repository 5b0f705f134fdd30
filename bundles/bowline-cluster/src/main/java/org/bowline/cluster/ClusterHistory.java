package org.bowline.cluster;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/**
 * The progress of the current cluster, and the outcome of the last few clusters that this host has seen since the agent
 * started. Thread-safe.
 */
final class ClusterHistory {
    private static final int MAX_PAST_OPERATIONS = 5;

    private final Clock clock;
    private final Instant started;

    // All guarded by this.
    private final Deque<Operation> past = new ArrayDeque<>(); // newest first
    private String group = "";
    private long revision; // the group's revision at the last update
    private Optional<ClusterProgress> progress = Optional.empty();
    private Optional<Operation> current = Optional.empty();

    ClusterHistory(Clock clock) {
        this.clock = clock;
        this.started = clock.instant();
    }

    /** Records the current state of the cluster and returns all operations, newest first. */
    synchronized List<Operation> update(Snapshot snapshot, ClusterView view) {
        GroupView from = snapshot.view();
        boolean stale = from.id().equals(group) && from.revision() < revision;
        if (from.hasState() && !stale) { // an unknown or stale view does not prove that the cluster is gone
            revision = from.revision();
            Set<HostId> stolen =
                    snapshot.stolenFromCluster().stream().map(StolenHost::host).collect(Collectors.toSet());
            add(from.id(), view, stolen, leaving(snapshot));
        }
        List<Operation> all = new ArrayList<>(current.stream().toList());
        all.addAll(past);
        return all;
    }

    /** Whether there is a current operation, which later updates may still change. */
    synchronized boolean hasCurrent() {
        return current.isPresent();
    }

    private static Set<HostId> leaving(Snapshot snapshot) {
        return snapshot.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.stage() == Cluster.Stage.LEAVING)
                .map(Cluster.Node::host)
                .collect(Collectors.toSet());
    }

    private void add(String groupId, ClusterView view, Set<HostId> stolen, Set<HostId> leaving) {
        boolean groupChanged = !groupId.equals(group);
        group = groupId;
        Optional<Details> cluster = view.cluster();
        boolean over = cluster.map(running -> progress.stream().noneMatch(c -> c.isOf(running)))
                .orElse(groupChanged);
        if (over) {
            // After leaving a group, this host cannot learn the outcome of the group's unfinished operation.
            (groupChanged ? current.filter(Operation::finished) : progress.map(before -> before.deleted(view)))
                    .ifPresent(past::addFirst);
            if (past.size() > MAX_PAST_OPERATIONS) {
                past.removeLast();
            }
            progress = cluster.map(running -> new ClusterProgress(clock, running, stolen, started));
        }
        current = progress.map(tracker -> tracker.update(view, stolen, leaving));
    }
}
