package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;

/** Plans a restore or a move. {@link #plan} is a pure function. */
final class VolumePlanner {
    private final Replacement request;
    private final ClusterVolumes cluster;
    private final Collection<Pod> pods;
    private final Instant now;
    private final List<Source> bound;
    private final List<Transfer> transfers = new ArrayList<>();
    private final Plan.Builder plan;

    /** @param snapshot the number of the snapshot to restore; 0 for a move */
    record Transfer(Source from, HostId to, long snapshot) {}

    /** What is done, and its description for the user. */
    record Decision(List<Transfer> transfers, Plan plan) {}

    private VolumePlanner(Replacement request, ClusterVolumes cluster, Collection<Pod> pods, Instant now) {
        this.request = request;
        this.cluster = cluster;
        this.pods = pods;
        this.now = now;
        bound = cluster.volumes().bound(request.namespace());
        plan = Plan.titled(
                (request.type() == Job.Type.MOVE ? "Move" : "Restore") + " volumes of " + request.namespace());
    }

    /**
     * @param pods the pods of the request's namespace
     * @throws RefusedException {@code NOT_FOUND}, {@link SnapshotRefusals#AGENT_DOWN}, {@link SnapshotRefusals#NO_COPY}
     *     or {@link SnapshotRefusals#NO_NODE}
     */
    static Decision plan(Replacement request, ClusterVolumes cluster, Collection<Pod> pods, Instant now)
            throws RefusedException {
        return new VolumePlanner(request, cluster, pods, now).decide();
    }

    private Decision decide() throws RefusedException {
        List<List<Source>> groups =
                select().stream().map(this::mountedWith).distinct().toList();
        for (List<Source> volumes : groups) {
            if (request.type() == Job.Type.MOVE) {
                move(volumes);
            } else {
                restore(volumes);
            }
        }
        describePods();
        plan.stays("The current volumes are kept on their hosts until you delete them");
        return new Decision(List.copyOf(transfers), plan.build());
    }

    private List<Source> select() throws RefusedException {
        List<Source> selected = bound.stream().filter(request.volumes()).toList();
        if (selected.isEmpty()) {
            throw new RefusedException(
                    Refusal.NOT_FOUND,
                    "No such claim has a volume; see volume:list. If the application was uninstalled, install it first");
        }
        if (request.snapshot().isEmpty()) { // after the loss of a host, the healthy volumes must not be reverted
            List<Source> unavailable =
                    selected.stream().filter(this::isUnavailable).toList();
            return unavailable.isEmpty() ? selected : unavailable;
        }
        List<Source> inSnapshot = selected.stream()
                .filter(volume -> find(volume, request.snapshot()).isPresent())
                .toList();
        if (inSnapshot.isEmpty()) {
            String name = DisplayName.sanitise(request.snapshot(), 60);
            throw new RefusedException(
                    Refusal.NOT_FOUND, "These volumes have no snapshot named " + name + "; see volume:snapshots");
        }
        return inSnapshot;
    }

    private boolean isUnavailable(Source volume) {
        return cluster.isGone(volume.host()) || !cluster.copies().isReachable(volume.host());
    }

    /** Adds the other volumes of the same pods, which must stay consistent and on one node. */
    private List<Source> mountedWith(Source volume) {
        Set<String> claims = new HashSet<>(Set.of(volume.claim()));
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Pod pod : Pods.mounting(pods, claims)) {
                grown |= claims.addAll(ClaimRefs.mountedBy(pod));
            }
        }
        return bound.stream().filter(other -> claims.contains(other.claim())).toList();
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

    private Optional<Snapshot> findAvailable(Source volume, String name) {
        return find(volume, name).filter(cluster.copies()::isAvailable);
    }

    private void move(List<Source> volumes) throws RefusedException {
        HostId from = volumes.get(0).host();
        if (!cluster.copies().isReachable(from)) {
            throw new RefusedException(
                    cluster.isGone(from) ? SnapshotRefusals.NO_COPY : SnapshotRefusals.AGENT_DOWN,
                    cluster.name(from) + " is unreachable, so its volumes cannot be moved");
        }
        HostId to = target(volumes.get(0));
        String what = "moves from " + cluster.name(from) + " to " + cluster.name(to);
        for (Source volume : volumes) {
            add(new Transfer(volume, to, 0), what, "no data is lost");
        }
    }

    private void restore(List<Source> volumes) throws RefusedException {
        String name = request.snapshot().isEmpty() ? newestAvailable(volumes) : request.snapshot();
        HostId from = volumes.get(0).host();
        HostId to = target(volumes.get(0));
        String what = "is restored on " + cluster.name(to) + " from the snapshot " + name;
        for (Source volume : volumes) {
            if (find(volume, name).isEmpty() && to.equals(volume.host())) {
                plan.stays(volume.claim() + " is not in the snapshot, and keeps its current data");
                continue;
            }
            Snapshot snapshot = findAvailable(volume, name)
                    .orElseThrow(() -> new RefusedException(
                            SnapshotRefusals.NO_COPY,
                            "No reachable host has the snapshot " + name + " of " + volume.claim()));
            add(
                    new Transfer(volume, to, snapshot.number()),
                    what,
                    CommandOutput.size(snapshot.contents().bytes()));
            Instant time = snapshot.time().truncatedTo(ChronoUnit.SECONDS);
            plan.warning("The volume %s loses the changes since %s (%s ago)"
                    .formatted(volume.claim(), time, Snapshot.describeAge(time, now)));
            warnAboutRecovered(snapshot);
        }
        if (!cluster.copies().isReachable(from)) {
            // A change, so that the host's return invalidates a confirmation.
            plan.change("", "If " + cluster.name(from) + " returns, its newer data is offered as a snapshot");
        }
    }

    private void warnAboutRecovered(Snapshot chosen) {
        String claim = chosen.source().claim();
        if (chosen.isRecovered()) {
            String holders = chosen.holders().keySet().stream()
                    .map(cluster::name)
                    .sorted()
                    .collect(Collectors.joining(", "));
            plan.warning("The snapshot of %s was recovered, so its origin is not verified. It is stored on %s"
                    .formatted(claim, holders));
        } else if (request.snapshot().isEmpty()) {
            Optional<Snapshot> newer = cluster.snapshots().ofClaim(claim).stream()
                    .filter(other -> other.isRecovered() && other.time().isAfter(chosen.time()))
                    .max(Comparator.comparing(Snapshot::time));
            newer.ifPresent(other -> plan.warning(
                    "The snapshot %s of %s is newer. To restore it, select it by name".formatted(other.name(), claim)));
        }
    }

    private void add(Transfer transfer, String what, String note) {
        transfers.add(transfer);
        plan.change(transfer.from().claim(), what, note);
        plan.basedOn(transfer.from().volume(), transfer.to().value(), Long.toString(transfer.snapshot()));
    }

    /** Returns the name of the newest snapshot that is available for all of the volumes. */
    private String newestAvailable(List<Source> volumes) throws RefusedException {
        for (Snapshot candidate : cluster.snapshots().ofVolume(volumes.get(0).volume())) {
            if (volumes.stream()
                    .allMatch(volume -> findAvailable(volume, candidate.name()).isPresent())) {
                return candidate.name();
            }
        }
        String claims = volumes.stream().map(Source::claim).collect(Collectors.joining(" and "));
        throw new RefusedException(SnapshotRefusals.NO_COPY, "No reachable host has a snapshot of " + claims);
    }

    private HostId target(Source volume) throws RefusedException {
        Optional<HostId> best = cluster.available()
                .filter(node -> canTake(node, volume))
                .map(Node::host)
                .min(preference(volume));
        if (best.isPresent()) {
            return best.get();
        }
        if (request.node().isEmpty()) {
            throw new RefusedException(SnapshotRefusals.NO_NODE, "No other node that runs workloads is reachable");
        }
        String node = DisplayName.sanitise(request.node(), 63);
        throw new RefusedException(
                SnapshotRefusals.NO_NODE,
                node + " cannot take " + volume.claim() + ", which is on " + cluster.name(volume.host()));
    }

    private boolean canTake(Node node, Source volume) {
        boolean current = node.host().equals(volume.host());
        if (current && request.type() == Job.Type.MOVE) {
            return false;
        }
        if (request.node().isEmpty()) {
            return current || node.runsWorkloads();
        }
        return node.runsWorkloads() && List.of(node.name(), node.hostName()).contains(request.node());
    }

    /**
     * Prefers the current host, then one with space, then one without volumes of the namespace, then one with a copy.
     */
    private Comparator<HostId> preference(Source volume) {
        Set<HostId> occupied = new HashSet<>();
        bound.forEach(other -> occupied.add(other.host()));
        transfers.forEach(transfer -> occupied.add(transfer.to()));
        Set<HostId> holders = new HashSet<>();
        for (Snapshot snapshot : cluster.snapshots().ofVolume(volume.volume())) {
            holders.addAll(cluster.copies().of(snapshot));
        }
        return Comparator.comparing((HostId host) -> !host.equals(volume.host()))
                .thenComparing(cluster.copies()::isFull)
                .thenComparing(occupied::contains)
                .thenComparing(host -> !holders.contains(host));
    }

    /** Controllers replace their pods at any time, so only the other pods belong to the plan's fingerprint. */
    private void describePods() {
        List<String> claims =
                transfers.stream().map(transfer -> transfer.from().claim()).toList();
        List<String> replaced = new ArrayList<>();
        for (Pod pod : Pods.mounting(pods, claims)) {
            String name = pod.getMetadata().getName();
            if (pod.getMetadata().getOwnerReferences().isEmpty()) {
                plan.change("Pod " + name, "is deleted. It has no controller, so you must create it again");
            } else {
                replaced.add(name);
            }
        }
        if (!replaced.isEmpty()) {
            plan.warning("These pods are replaced: " + String.join(", ", replaced));
        }
    }
}
