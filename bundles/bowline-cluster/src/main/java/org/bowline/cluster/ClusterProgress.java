package org.bowline.cluster;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.Running;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operation.Step;

/**
 * How far a cluster is with its last change, as this host has seen it since its start: the log says what is wanted, not
 * when each host reached it. All changes of one cluster are one operation with the cluster's id, which each change
 * begins anew. For one thread at a time.
 */
final class ClusterProgress {
    private static final String SCALE = "Scale";
    private static final String DELETE = "Delete";
    private static final String LEFT = "It has left the cluster.";

    private final Clock clock;
    private final String id;
    private final String name;
    private final Instant created;
    private final Map<HostId, Step> steps = new LinkedHashMap<>();
    private String verb = "Create";
    private Instant since;
    private Optional<Instant> ended = Optional.empty();

    ClusterProgress(Clock clock, Running cluster) {
        this.clock = clock;
        this.id = cluster.id();
        this.name = cluster.name();
        this.created = cluster.since();
        this.since = created;
    }

    /** One whose first node did not return has another id since, and is the same cluster. */
    boolean isOf(Running cluster) {
        return cluster.id().equals(id)
                || cluster.since().equals(created) && cluster.name().equals(name);
    }

    /** Adds how the cluster is now, or that there is none any more. */
    Operation update(ClusterView view) {
        Optional<Running> cluster = view.cluster();
        boolean before = steps.isEmpty() && isSettled(view); // it settled before this host's start
        Instant now = before ? created : clock.instant();
        boolean scaled = cluster.filter(this::hasOthers).isPresent();
        String next = cluster.map(running -> verb(running.state(), scaled)).orElse(DELETE);
        if (ended.isPresent() && (scaled || isChanging(view) || !next.equals(verb))) {
            begin(now);
        }
        verb = next;
        cluster.ifPresentOrElse(this::addNodes, () -> leave(view));
        if (ended.isEmpty() && isSettled(view)) {
            ended = Optional.of(now);
        }
        return operation(cluster);
    }

    /** Whether all has ended here; another host may still end its part of a cluster before. */
    private boolean isSettled(ClusterView view) {
        return (view.cluster().isEmpty() || runs(view))
                && view.hosts().stream()
                        .filter(host -> steps.containsKey(host.host()))
                        .flatMap(host -> host.unfit().stream())
                        .noneMatch(why -> why.refusal() == Refusal.IN_USE);
    }

    /** While a cluster runs, a host may still end its part of one before: that is no change of this one. */
    private boolean isChanging(ClusterView view) {
        return !runs(view) && !isSettled(view);
    }

    private static boolean runs(ClusterView view) {
        return view.cluster()
                .filter(running -> running.state() == ClusterView.State.RUNNING)
                .isPresent();
    }

    /** Another cluster is there, so this one was deleted, perhaps before anybody looked. */
    Operation gone(ClusterView view) {
        if (!verb.equals(DELETE)) {
            begin(clock.instant());
            verb = DELETE;
        }
        leave(view);
        ended = ended.or(() -> Optional.of(clock.instant()));
        return operation(Optional.empty());
    }

    /** Another change was made, of the nodes that were there after the last. */
    private void begin(Instant at) {
        since = at;
        ended = Optional.empty();
        steps.values().removeIf(step -> step.message().equals(LEFT));
        List.copyOf(steps.keySet()).forEach(host -> step(host, Status.IN_PROGRESS, ""));
    }

    /** Whether nodes came or went, perhaps before anybody looked. */
    private boolean hasOthers(Running cluster) {
        Set<HostId> nodes = new HashSet<>();
        cluster.nodes().forEach(node -> nodes.add(node.host()));
        Set<HostId> known = new HashSet<>(steps.keySet());
        known.removeIf(host -> steps.get(host).message().equals(LEFT));
        return !known.isEmpty() && !known.equals(nodes);
    }

    /** What is done in that state; as before if nothing is. */
    private String verb(ClusterView.State state, boolean scaled) {
        return switch (state) {
            case FORMING -> "Create";
            case SCALING -> SCALE;
            case UPGRADING, UPGRADE_STOPPED -> "Upgrade";
            case DELETING -> DELETE;
            case RUNNING -> scaled ? SCALE : verb;
        };
    }

    /** Once all has ended, what was done stays so, whatever becomes of a node later. */
    private void addNodes(Running cluster) {
        Set<HostId> gone = new HashSet<>(steps.keySet());
        for (ClusterView.Node node : cluster.nodes()) {
            gone.remove(node.host());
            Step before = steps.get(node.host());
            boolean done = before != null && before.status() == Status.COMPLETED;
            if (ended.isEmpty() || !done) {
                Status status = node.outdated().isPresent() ? Status.PENDING : status(node.state());
                step(node.host(), node.name(), status, node.reason());
            }
        }
        gone.forEach(host -> step(host, Status.COMPLETED, LEFT));
    }

    private static Status status(NodeState state) {
        return switch (state) {
            case WAITING, AWAY -> Status.PENDING;
            case JOINING, STARTING, UPGRADING, LEAVING -> Status.IN_PROGRESS;
            case RUNNING -> Status.COMPLETED;
            case FAILED -> Status.FAILED;
        };
    }

    /** The cluster is gone; some of its hosts may still end their part, or do so when they return. */
    private void leave(ClusterView view) {
        Map<HostId, RefusalType> unfit = new HashMap<>();
        for (ClusterView.Candidate host : view.hosts()) {
            host.unfit().ifPresent(why -> unfit.put(host.host(), why.refusal()));
        }
        for (Step step : List.copyOf(steps.values())) {
            HostId host = step.host().orElseThrow();
            RefusalType why = unfit.getOrDefault(host, Refusal.NO_CLUSTER);
            if (why == Refusal.IN_USE) {
                step(host, Status.IN_PROGRESS, "");
            } else if (why == Refusal.PEER_UNREACHABLE && !step.message().equals(LEFT)) {
                step(host, Status.PENDING, "It ends its part when it returns.");
            } else {
                step(host, Status.COMPLETED, LEFT);
            }
        }
    }

    private void step(HostId host, Status status, String message) {
        step(host, steps.get(host).title(), status, message);
    }

    /** Keeps the time at which the host came to that status. */
    private void step(HostId host, String title, Status status, String message) {
        steps.compute(
                host,
                (key, before) -> new Step(
                        Optional.of(host),
                        title,
                        status,
                        before != null && before.status() == status ? before.at() : clock.instant(),
                        message));
    }

    private Operation operation(Optional<Running> cluster) {
        boolean forming =
                cluster.filter(now -> now.state() == ClusterView.State.FORMING).isPresent();
        return new Operation(
                id,
                "cluster",
                verb + " cluster " + name,
                ended.isPresent() ? Status.COMPLETED : Status.IN_PROGRESS,
                since,
                ended,
                List.copyOf(steps.values()),
                Optional.empty(),
                forming ? Optional.of("Deletes the cluster; its hosts go back to Ready.") : Optional.empty());
    }
}
