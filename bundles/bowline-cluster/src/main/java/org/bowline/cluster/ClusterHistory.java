package org.bowline.cluster;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Running;
import org.bowline.api.group.GroupView;
import org.bowline.api.operation.Operation;

/**
 * What became of each cluster that this host has seen since its start: of the newest, and of some before it. Safe for
 * use by any thread.
 */
final class ClusterHistory {
    private static final int KEPT = 5;

    private final Clock clock;

    // All guarded by this.
    private final Deque<Operation> past = new ArrayDeque<>(); // the newest first
    private String group = "";
    private long revision; // of the group, at the newest update
    private Optional<ClusterProgress> progress = Optional.empty();
    private Optional<Operation> current = Optional.empty();

    ClusterHistory(Clock clock) {
        this.clock = clock;
    }

    /** Adds how the cluster is now; answers all, the newest first. */
    synchronized List<Operation> update(GroupView from, ClusterView view) {
        boolean overtaken = from.id().equals(group) && from.revision() < revision;
        if (from.known() && !overtaken) { // else that no cluster is there means nothing
            revision = from.revision();
            add(from.id(), view);
        }
        List<Operation> all = new ArrayList<>(current.stream().toList());
        all.addAll(past);
        return all;
    }

    /** Whether there is an operation that a later update may change. */
    synchronized boolean hasCurrent() {
        return current.isPresent();
    }

    private void add(String now, ClusterView view) {
        boolean moved = !now.equals(group);
        group = now;
        Optional<Running> cluster = view.cluster();
        boolean over = cluster.map(there -> progress.stream().noneMatch(c -> c.isOf(there)))
                .orElse(moved);
        if (over) {
            // What became of a cluster in a group that this host has left, it does not know.
            (moved ? current.filter(Operation::over) : progress.map(before -> before.gone(view)))
                    .ifPresent(past::addFirst);
            if (past.size() > KEPT) {
                past.removeLast();
            }
            progress = cluster.map(there -> new ClusterProgress(clock, there));
        }
        current = progress.map(going -> going.update(view));
    }
}
