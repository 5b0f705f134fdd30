package org.bowline.cluster;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operation.Step;

/**
 * Tracks the progress of the latest change to a cluster. Times are those observed by this host, because the replicated
 * log records only the desired state, not when each host reached it. All changes to a cluster share one operation,
 * which has the cluster's id and restarts with each change. Not thread-safe.
 */
final class ClusterProgress {
    static final String SCALE = "Scale";

    private static final String DELETE = "Delete";
    private static final String LEFT = "The host has left the cluster.";
    private static final String KEPT = "The removal was cancelled or reversed.";

    private final Clock clock;
    private final String id;
    private final String name;
    private final Instant created;
    private final Map<HostId, Step> steps = new LinkedHashMap<>();
    private final Set<HostId> leaving = new HashSet<>(); // still nodes at the end only after a cancellation
    private final Set<HostId> stolenInThisChange = new HashSet<>();
    private Set<HostId> stolen; // all stolen hosts of the cluster at the last update
    private boolean firstChange = true;
    private String verb;
    private Instant since;
    private Optional<Instant> ended = Optional.empty();

    /**
     * @param stolen the hosts that have been removed from the cluster as stolen so far
     * @param watchedSince when this module started; it does not know which changes have finished before that
     */
    ClusterProgress(Clock clock, Details cluster, Set<HostId> stolen, Instant watchedSince) {
        this.clock = clock;
        this.id = cluster.id();
        this.name = cluster.name();
        this.created = cluster.since();
        this.stolen = stolen;
        this.since = created;
        this.verb = created.isBefore(watchedSince) ? "Earlier changes to" : "Create";
    }

    /** Whether this object tracks the given cluster. */
    boolean isOf(Details cluster) {
        return cluster.id().equals(id);
    }

    /**
     * Records the current state of the cluster, or its deletion, and returns the updated operation.
     *
     * @param stolenNow all hosts that have been removed from the cluster as stolen
     * @param leavingNow the nodes that are being removed, including those that the view shows only as unreachable
     */
    Operation update(ClusterView view, Set<HostId> stolenNow, Set<HostId> leavingNow) {
        Optional<Details> cluster = view.cluster();
        boolean before = steps.isEmpty() && isSettled(view); // the change finished before this agent started
        Instant now = before ? created : clock.instant();
        boolean scaled = cluster.filter(this::nodesChanged).isPresent();
        String next = cluster.map(running -> verb(running.state(), scaled)).orElse(DELETE);
        boolean newTheft = !stolen.containsAll(stolenNow);
        if (ended.isPresent() && (scaled || newTheft || isChanging(view) || !next.equals(verb))) {
            begin(now);
        }
        verb = next;
        trackThefts(stolenNow);
        cluster.ifPresentOrElse(running -> addNodes(running, leavingNow), () -> leave(view));
        if (ended.isEmpty() && isSettled(view)) {
            ended = Optional.of(now);
        }
        return operation(cluster);
    }

    /** Attributes new thefts to the current change. */
    private void trackThefts(Set<HostId> stolenNow) {
        stolenNow.stream().filter(host -> !stolen.contains(host)).forEach(stolenInThisChange::add);
        stolenInThisChange.retainAll(stolenNow); // a takeover can lose a theft
        stolen = stolenNow;
    }

    private static boolean isForming(Optional<Details> cluster) {
        return cluster.filter(now -> now.state() == ClusterView.State.FORMING).isPresent();
    }

    /** Whether the change is complete. Hosts that are still leaving an earlier cluster are ignored. */
    private boolean isSettled(ClusterView view) {
        return (view.cluster().isEmpty() || runs(view))
                && view.hosts().stream()
                        .filter(host -> steps.containsKey(host.host()))
                        .flatMap(host -> host.unfit().stream())
                        .noneMatch(reason -> reason.refusal() == Refusal.IN_USE);
    }

    /** Whether a change is in progress. Cleanup of an earlier cluster is ignored if the current cluster is running. */
    private boolean isChanging(ClusterView view) {
        return !runs(view) && !isSettled(view);
    }

    private static boolean runs(ClusterView view) {
        return view.cluster()
                .filter(running -> running.state() == ClusterView.State.RUNNING)
                .isPresent();
    }

    /** Marks this cluster as deleted because another one has replaced it, possibly between two updates. */
    Operation deleted(ClusterView view) {
        if (!verb.equals(DELETE)) {
            begin(clock.instant());
            verb = DELETE;
        }
        leave(view);
        ended = ended.or(() -> Optional.of(clock.instant()));
        return operation(Optional.empty());
    }

    /** Restarts the operation for a new change, keeping the nodes that remained after the previous change. */
    private void begin(Instant at) {
        since = at;
        firstChange = false;
        stolenInThisChange.clear();
        leaving.clear();
        ended = Optional.empty();
        steps.values().removeIf(step -> step.message().equals(LEFT));
        List.copyOf(steps.keySet()).forEach(host -> step(host, Status.IN_PROGRESS, ""));
    }

    /** Whether nodes were added or removed since the last update. */
    private boolean nodesChanged(Details cluster) {
        Set<HostId> nodes = new HashSet<>();
        cluster.nodes().forEach(node -> nodes.add(node.host()));
        Set<HostId> known = new HashSet<>(steps.keySet());
        known.removeIf(host -> Objects.requireNonNull(steps.get(host)).message().equals(LEFT));
        return !known.isEmpty() && !known.equals(nodes);
    }

    /** Returns the verb for the operation's title. If no change is in progress, the last change's verb is kept. */
    private String verb(ClusterView.State state, boolean scaled) {
        return switch (state) {
            case FORMING -> "Create";
            case SCALING -> SCALE;
            case UPGRADING, UPGRADE_STOPPED -> "Upgrade";
            case ROTATING -> "Rotate the keys of";
            case DELETING -> DELETE;
            case RUNNING -> scaled ? SCALE : verb;
        };
    }

    /** Updates the step of each node. After the operation ends, completed steps stay completed even if a node fails. */
    private void addNodes(Details cluster, Set<HostId> leavingNow) {
        leaving.addAll(leavingNow);
        Set<HostId> removed = new HashSet<>(steps.keySet());
        for (ClusterView.Node node : cluster.nodes()) {
            removed.remove(node.host());
            Step before = steps.get(node.host());
            boolean done = before != null && before.status() == Status.COMPLETED;
            if (ended.isEmpty() || !done) {
                Status status = node.outdated().isPresent() ? Status.PENDING : status(node.state());
                boolean kept = leaving.contains(node.host()) && !leavingNow.contains(node.host());
                step(node.host(), node.name(), status, kept ? (KEPT + " " + node.reason()).strip() : node.reason());
            }
        }
        removed.forEach(host -> step(host, Status.COMPLETED, LEFT));
        leaving.removeAll(removed);
    }

    private static Status status(NodeState state) {
        return switch (state) {
            case WAITING, AWAY -> Status.PENDING;
            case JOINING, STARTING, UNHEALTHY, UPGRADING, ROTATING, LEAVING -> Status.IN_PROGRESS;
            case RUNNING -> Status.COMPLETED;
            case FAILED -> Status.FAILED;
        };
    }

    /** Updates the steps after a deletion. Some hosts may still be cleaning up, or will do so when they reconnect. */
    private void leave(ClusterView view) {
        Map<HostId, RefusalType> unfit = new HashMap<>();
        for (ClusterView.Candidate host : view.hosts()) {
            host.unfit().ifPresent(reason -> unfit.put(host.host(), reason.refusal()));
        }
        for (Step step : List.copyOf(steps.values())) {
            HostId host = step.host().orElseThrow();
            RefusalType reason = unfit.getOrDefault(host, Refusal.NO_CLUSTER);
            if (reason == Refusal.IN_USE) {
                step(host, Status.IN_PROGRESS, "");
            } else if (reason == Refusal.PEER_UNREACHABLE && !step.message().equals(LEFT)) {
                step(host, Status.PENDING, "The host will leave the cluster when it reconnects.");
            } else {
                step(host, Status.COMPLETED, LEFT);
            }
        }
    }

    private void step(HostId host, Status status, String message) {
        step(host, Objects.requireNonNull(steps.get(host)).title(), status, message);
    }

    /** Updates a step. Its timestamp changes only when its status does. */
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

    /**
     * Returns the steps of the nodes, the remaining work, and what a theft during this change leaves to the user. The
     * first change also stands for those that this host did not observe, so it lists the steps after any theft.
     */
    private List<Step> allSteps(Optional<Details> cluster) {
        List<Step> all = new ArrayList<>(steps.values());
        for (String work : cluster.map(Details::pending).orElse(List.of())) {
            all.add(new Step(Optional.empty(), name, Status.IN_PROGRESS, since, work));
        }
        if (firstChange || !stolenInThisChange.isEmpty()) {
            for (String task : cluster.map(Details::afterTheft).orElse(List.of())) {
                all.add(new Step(Optional.empty(), "Manual step", Status.PENDING, since, task));
            }
        }
        return all;
    }

    private Operation operation(Optional<Details> cluster) {
        boolean forming = isForming(cluster);
        boolean cancelled = ended.isPresent() && !verb.equals(DELETE) && !leaving.isEmpty();
        Status outcome = cancelled ? Status.FAILED : Status.COMPLETED;
        return new Operation(
                id,
                "cluster",
                title(cancelled ? SCALE : mainVerb(forming), name),
                ended.isPresent() ? outcome : Status.IN_PROGRESS,
                since,
                ended,
                allSteps(cluster),
                cancelled ? Optional.of(cancellation()) : Optional.empty(),
                forming ? Optional.of("Deletes the cluster and returns its hosts to Ready.") : Optional.empty());
    }

    static String title(String verb, String cluster) {
        return verb + " cluster " + cluster;
    }

    /**
     * Names the removal and the rotation after a theft, unless Cancel would delete the cluster or it is being deleted.
     */
    private String mainVerb(boolean forming) {
        boolean theft = !stolenInThisChange.isEmpty() && !forming && !verb.equals(DELETE);
        return theft ? "Remove a stolen host from" : verb;
    }

    /** A host that was disconnected cannot tell a cancellation from a removal that was followed by an addition. */
    private Reason cancellation() {
        String kept = leaving.stream()
                .map(host -> Objects.requireNonNull(steps.get(host)).title())
                .sorted()
                .collect(Collectors.joining(", "));
        String theft = stolenInThisChange.isEmpty()
                ? ""
                : ". The stolen host has been removed, and any key rotation has finished";
        return new Reason("Still in the cluster: " + kept + ". The removal was cancelled or reversed" + theft, "");
    }
}
