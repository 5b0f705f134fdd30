package org.bowline.cluster.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.Handover;
import org.bowline.base.thread.Backoff;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Has the storage restore the data of lost hosts once they have left the cluster. Confined to the reconcile thread. */
final class Handovers {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final RoleDrivers drivers;
    private final Backoff attempts;

    Handovers(RoleDrivers drivers, LongSupplier nanos) {
        this.drivers = drivers;
        this.attempts = new Backoff(nanos, INTERVAL, INTERVAL);
    }

    /** Continues each handover, and returns those that remain. Blocks on the storage. */
    List<Handover> advance(Snapshot snapshot) {
        Cluster cluster = snapshot.cluster().orElseThrow();
        boolean due = attempts.isDue();
        List<Handover> remaining = new ArrayList<>();
        for (Handover handover : cluster.handovers()) {
            Optional<Node> node = cluster.node(handover.host());
            if (node.isPresent()) {
                if (node.get().stage() == Stage.LEAVING) { // otherwise, the host is back with its own data
                    remaining.add(handover);
                }
            } else if (!handover.copies().isEmpty()) {
                Optional<Handover> next = due ? restore(snapshot, handover) : Optional.of(handover);
                next.ifPresent(remaining::add);
            }
        }
        return remaining;
    }

    /** Returns the handover with its progress, or empty if it is complete. */
    private Optional<Handover> restore(Snapshot snapshot, Handover handover) {
        Cluster cluster = snapshot.cluster().orElseThrow();
        Optional<Node> successor = cluster.successorOf(handover.host());
        if (successor.isPresent() && successor.get().stage() != Stage.JOINED) {
            return Optional.of(handover.withReason(
                    "Waiting for " + snapshot.name(successor.get().host()) + " to join"));
        }
        try {
            ClusterStorage storage =
                    drivers.storage(cluster).orElseThrow(() -> new IOException(RoleDrivers.NO_STORAGE));
            storage.rescue(handover.host(), successor.map(Node::host), handover.copies());
            return Optional.empty();
        } catch (IOException e) {
            attempts.pauseFor(INTERVAL);
            return Optional.of(handover.withReason(String.valueOf(e.getMessage())));
        }
    }
}
