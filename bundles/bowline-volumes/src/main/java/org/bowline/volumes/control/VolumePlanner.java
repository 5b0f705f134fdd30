package org.bowline.volumes.control;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.control.NodeChoice.Candidate;
import org.bowline.volumes.control.NodeChoice.Demand;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.state.StoredVolume;
import org.jspecify.annotations.Nullable;

/** Plans a restore, a move or a reset. {@link #plan} changes nothing but its {@link NodeChoice}. */
final class VolumePlanner {
    private static final int MAX_LISTED_NODES = 5;

    private final Replacement request;
    private final ClusterVolumes cluster;
    private final ClaimUsers users;
    private final NodeChoice nodes;
    private final Map<String, Volume> current = new TreeMap<>(); // by claim
    private final Map<String, Source> known = new TreeMap<>(); // also the claims that have only the named snapshot
    private final List<Transfer> transfers = new ArrayList<>();
    private final Plan.Builder plan = Plan.titled("Volumes");
    private final ClaimWarnings warnings = new ClaimWarnings();
    private final RestoreWarnings losses;

    /**
     * @param from null if the claim has no volume
     * @param snapshot the number of the snapshot to restore; 0 for a move or a reset
     */
    record Transfer(String claim, @Nullable Source from, HostId to, long snapshot) {
        Transfer(Source from, HostId to, long snapshot) {
            this(from.claim(), from, to, snapshot);
        }
    }

    /** What is done, and its description for the user. */
    record Decision(List<Transfer> transfers, Plan plan) {}

    private VolumePlanner(
            Replacement request, ClusterVolumes cluster, ClaimUsers users, NodeChoice nodes, Instant now) {
        this.request = request;
        this.cluster = cluster;
        this.users = users;
        this.nodes = nodes;
        cluster.volumes().in(request.namespace()).stream()
                .filter(Volume::isCurrent)
                .forEach(volume -> current.put(volume.source().claim(), volume));
        current.forEach((claim, volume) -> known.put(claim, volume.source()));
        cluster.snapshots().inNamespace(request.namespace()).stream()
                .filter(snapshot ->
                        request.type() == Job.Type.RESTORE && snapshot.name().equals(request.snapshot()))
                .forEach(snapshot -> known.putIfAbsent(snapshot.source().claim(), snapshot.source()));
        losses = new RestoreWarnings(cluster, now, warnings);
    }

    /** @throws RefusedException {@code NOT_FOUND}, or one of the {@link SnapshotRefusals} */
    static Decision plan(Replacement request, ClusterVolumes cluster, ClaimUsers users, NodeChoice nodes, Instant now)
            throws RefusedException {
        return new VolumePlanner(request, cluster, users, nodes, now).decide();
    }

    private Decision decide() throws RefusedException {
        List<Source> selected = select();
        if (request.type() == Job.Type.MOVE) {
            for (List<Source> volumes : groups(selected)) {
                move(volumes);
            }
        } else if (request.type() == Job.Type.RESET) {
            reset(single(selected));
        } else if (request.newClaim().isEmpty()) {
            for (List<Source> volumes : groups(request.snapshot().isEmpty() ? lost(selected) : selected)) {
                restore(volumes);
            }
        } else {
            restoreBeside(single(selected));
        }
        warnings.addTo(plan);
        List<String> replaced = transfers.stream()
                .filter(transfer -> transfer.from() != null)
                .map(Transfer::claim)
                .toList();
        users.describePods(replaced, plan);
        plan.stays("The current volumes are kept on their hosts until you delete them");
        return new Decision(
                List.copyOf(transfers),
                Plan.titled(title()).include(plan.build()).build());
    }

    /** Names every claim, because a request for one can also replace the other volumes of its pods. */
    private String title() {
        String verb = switch (request.type()) {
            case MOVE -> "Move ";
            case RESET -> "Reset ";
            case RESTORE -> "Restore ";
            default -> throw new IllegalArgumentException("a job of type " + request.type() + " has no plan");
        };
        return verb + ClaimWarnings.join(transfers.stream().map(Transfer::claim).toList());
    }

    private List<Source> select() throws RefusedException {
        List<Source> selected = known.values().stream()
                .filter(request.volumes())
                .filter(volume -> request.snapshot().isEmpty()
                        || find(volume, request.snapshot()).isPresent())
                .toList();
        if (selected.isEmpty()) {
            String name = DisplayName.sanitise(request.snapshot(), 60);
            throw new RefusedException(
                    Refusal.NOT_FOUND,
                    request.snapshot().isEmpty()
                            ? "No such claim has a volume; see volume:list. To restore a deleted volume, name its snapshot"
                            : "These volumes have no snapshot named " + name + "; see snapshot:list");
        }
        return selected;
    }

    private static Source single(List<Source> selected) throws RefusedException {
        if (selected.size() > 1) {
            throw new RefusedException(
                    SnapshotRefusals.INVALID_CLAIM, "This applies to only one of " + describe(selected));
        }
        return selected.get(0);
    }

    /**
     * Returns the volumes that may be restored without naming a snapshot, so that repeating a command loses nothing.
     */
    private List<Source> lost(List<Source> selected) throws RefusedException {
        List<Source> lost = selected.stream().filter(this::isLost).toList();
        if (lost.isEmpty()) {
            for (Source volume : selected) {
                requireReachable(volume);
            }
            throw new RefusedException(
                    SnapshotRefusals.NAME_REQUIRED, "The data of " + describe(selected) + " has not been lost");
        }
        List<Source> bound = cluster.volumes().bound(request.namespace());
        List<Source> wanted = lost.stream() // an unused volume without a copy must not block the others
                .filter(volume -> bound.contains(volume)
                        || cluster.snapshots().ofVolume(volume.volume()).stream()
                                .anyMatch(cluster.copies()::isAvailable))
                .toList();
        return wanted.isEmpty() ? lost : wanted;
    }

    private boolean isLost(Source volume) {
        return cluster.isGone(volume.host()) || fault(volume) == Fault.MISSING || cluster.awaitsBackup(volume);
    }

    private Fault fault(Source volume) {
        Volume found = current.get(volume.claim());
        return found == null ? Fault.MISSING : found.fault();
    }

    private void requireReachable(Source volume) throws RefusedException {
        if (!cluster.copies().isReachable(volume.host())) {
            throw new RefusedException(
                    cluster.isGone(volume.host()) ? SnapshotRefusals.NO_COPY : SnapshotRefusals.AGENT_DOWN,
                    cluster.name(volume.host()) + ", which has " + volume.claim() + ", is unreachable");
        }
    }

    private List<List<Source>> groups(List<Source> volumes) {
        return volumes.stream().map(this::mountedWith).distinct().toList();
    }

    private List<Source> mountedWith(Source volume) {
        Set<String> claims = users.mountedWith(volume.claim());
        return known.values().stream()
                .filter(other -> claims.contains(other.claim()))
                .toList();
    }

    /** A snapshot of a claim's earlier volume is restored only if the user names it. */
    private Optional<Snapshot> find(Source volume, String name) {
        if (request.snapshot().isEmpty()) {
            return cluster.snapshots().named(volume, name);
        }
        return cluster.snapshots().ofClaim(volume.claim()).stream()
                .filter(snapshot -> snapshot.name().equals(name))
                .findFirst();
    }

    private Snapshot available(Source volume, String name) throws RefusedException {
        cluster.requireKey(find(volume, name));
        return find(volume, name)
                .filter(cluster.copies()::isAvailable)
                .orElseThrow(() -> new RefusedException(
                        SnapshotRefusals.NO_COPY,
                        "No reachable host has the snapshot " + name + " of " + volume.claim()));
    }

    /** Returns the requested name, or that of the newest snapshot that is available for all of the volumes. */
    private String snapshotName(List<Source> volumes) throws RefusedException {
        if (!request.snapshot().isEmpty()) {
            return request.snapshot();
        }
        for (Snapshot candidate : cluster.snapshots().ofVolume(volumes.get(0).volume())) {
            if (volumes.stream()
                    .allMatch(volume -> find(volume, candidate.name())
                            .filter(cluster.copies()::isAvailable)
                            .isPresent())) {
                return candidate.name();
            }
        }
        cluster.requireKey(cluster.snapshots().newest(volumes.get(0)));
        throw new RefusedException(
                SnapshotRefusals.NO_COPY, "No reachable host has a snapshot of " + describe(volumes));
    }

    private void move(List<Source> volumes) throws RefusedException {
        for (Source volume : volumes) {
            requireReachable(volume);
            if (fault(volume) == Fault.MISBOUND || cluster.awaitsBackup(volume)) {
                throw new RefusedException(SnapshotRefusals.BUSY, volume.claim() + " is about to get its data back");
            }
            if (fault(volume) != Fault.NONE && fault(volume) != Fault.BLOCKED) {
                throw new RefusedException(
                        SnapshotRefusals.NO_COPY,
                        cluster.name(volume.host()) + " no longer has the current data of " + volume.claim());
            }
        }
        HostId to = target(
                demand(volumes), node -> !volumes.stream().map(Source::host).allMatch(node.host()::equals));
        for (Source volume : volumes) {
            String what = "moves from " + cluster.name(volume.host()) + " to " + cluster.name(to);
            add(new Transfer(volume, to, 0), what, "no data is lost");
        }
    }

    /** The pod's other volumes are reset only if they are lost, because the pod could not start otherwise. */
    private void reset(Source selected) throws RefusedException {
        List<Source> volumes = mountedWith(selected).stream()
                .filter(volume -> volume.equals(selected) || isLost(volume))
                .toList();
        List<Source> kept = mountedWith(selected).stream()
                .filter(volume -> !volumes.contains(volume))
                .toList();
        HostId to = target(demand(volumes), beside(kept));
        for (Source volume : volumes) {
            add(new Transfer(volume, to, 0), "gets a new, empty volume on " + cluster.name(to), "");
            warnings.add("Resetting ", volume.claim(), " loses all of the data");
        }
        List<Source> others =
                volumes.stream().filter(volume -> !volume.equals(selected)).toList();
        if (!others.isEmpty()) {
            plan.consent(
                    "other-volumes",
                    "This also empties %s, because the pods of %s cannot start with a lost volume"
                            .formatted(describe(others), selected.claim()));
        }
        describeReturn(selected);
    }

    private void restore(List<Source> group) throws RefusedException {
        String name = snapshotName(group);
        List<Source> kept = group.stream()
                .filter(volume -> find(volume, name).isEmpty() && !isLost(volume))
                .toList();
        Map<Source, Snapshot> restored = new LinkedHashMap<>();
        for (Source volume : group) {
            if (kept.contains(volume)) {
                plan.stays(volume.claim() + " is not in the snapshot, and keeps its current data");
            } else {
                restored.put(volume, available(volume, name));
            }
        }
        HostId to = target(demand(List.copyOf(restored.keySet())), beside(kept));
        restored.forEach((source, snapshot) -> {
            Volume volume = current.get(source.claim());
            add(
                    new Transfer(source.claim(), volume == null ? null : source, to, snapshot.number()),
                    "is restored on " + cluster.name(to) + " from the snapshot " + name,
                    CommandOutput.size(snapshot.contents().bytes()));
            if (volume != null) {
                losses.describeLoss(volume, snapshot);
            }
            if (volume == null || !volume.isBound()) {
                plan.stays("The next claim named " + source.claim() + " gets the restored data");
            }
            losses.describeRecovered(snapshot);
        });
        describeReturn(group.get(0));
    }

    private void restoreBeside(Source original) throws RefusedException {
        String claim = request.namespace() + "/" + request.newClaim();
        if (!StoredVolume.isClaim(claim)) {
            throw new RefusedException(
                    SnapshotRefusals.INVALID_CLAIM,
                    "A claim's name consists of lower-case letters, digits, hyphens and dots");
        }
        if (current.containsKey(claim)) {
            throw new RefusedException(SnapshotRefusals.INVALID_CLAIM, claim + " already has a volume");
        }
        Snapshot snapshot = available(original, snapshotName(List.of(original)));
        Demand demand = new Demand(List.of(original), users.expected(List.of(claim)), request.type());
        HostId to = target(demand, node -> true);
        add(
                new Transfer(claim, null, to, snapshot.number()),
                "is created on %s from the snapshot %s of %s"
                        .formatted(cluster.name(to), snapshot.name(), original.claim()),
                CommandOutput.size(snapshot.contents().bytes()));
        plan.stays(original.claim() + " and its pods are not changed");
        losses.describeRecovered(snapshot);
    }

    /** This is a change, so that the host's return invalidates a confirmation. */
    private void describeReturn(Source volume) {
        if (current.containsKey(volume.claim()) && cluster.isOffline(volume.host())) {
            plan.change("", "If " + cluster.name(volume.host()) + " returns, its newer data is offered as a snapshot");
        }
    }

    private void add(Transfer transfer, String what, String note) {
        Source from = transfer.from();
        transfers.add(transfer);
        plan.change(transfer.claim(), what, note);
        plan.basedOn(from == null ? "" : from.volume(), transfer.to().value(), Long.toString(transfer.snapshot()));
    }

    private Demand demand(List<Source> volumes) {
        return new Demand(
                volumes, users.expected(users.mountedWith(volumes.get(0).claim())), request.type());
    }

    private static Predicate<Node> beside(List<Source> kept) {
        return node -> kept.stream().map(Source::host).allMatch(node.host()::equals);
    }

    private HostId target(Demand demand, Predicate<Node> possible) throws RefusedException {
        Predicate<Node> requested =
                node -> List.of("", node.name(), node.hostName()).contains(request.node());
        List<Candidate> candidates = nodes.assess(demand, possible.and(requested), request.preferred());
        if (candidates.isEmpty() || !isAcceptable(candidates.get(0), demand.volumes())) {
            String refusal = request.node().isEmpty()
                    ? "No reachable node can"
                    : DisplayName.sanitise(request.node(), 63) + " cannot";
            String problems = candidates.stream()
                    .limit(MAX_LISTED_NODES)
                    .map(one -> "; " + one.problem())
                    .collect(Collectors.joining());
            throw new RefusedException(
                    SnapshotRefusals.NO_NODE,
                    "%s take %s, which is on %s%s"
                            .formatted(
                                    refusal,
                                    describe(demand.volumes()),
                                    cluster.name(demand.volumes().get(0).host()),
                                    problems));
        }
        Candidate best = candidates.get(0);
        if (!best.isSuitable()) {
            plan.warning("The operation may fail, because " + best.problem());
            plan.basedOn("unsuitable");
        }
        nodes.reserve(best.node(), demand);
        return best.node().host();
    }

    /**
     * The size of a restore is only estimated, and it fails before any pod stops. A lost volume has no running pod, so
     * it may go to a node that cannot run one yet.
     */
    private boolean isAcceptable(Candidate candidate, List<Source> volumes) {
        if (request.type() == Job.Type.MOVE) {
            return candidate.isSuitable();
        }
        boolean forced = volumes.stream().allMatch(this::isLost)
                && (!candidate.excluded() || !request.node().isEmpty());
        return candidate.obstacles().isEmpty() || forced || volumes.stream().anyMatch(cluster::awaitsBackup);
    }

    private static String describe(List<Source> volumes) {
        return ClaimWarnings.join(volumes.stream().map(Source::claim).toList());
    }
}
