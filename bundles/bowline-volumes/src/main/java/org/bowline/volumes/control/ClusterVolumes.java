package org.bowline.volumes.control;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.node.OfferRules;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;

/**
 * Everything that the rules of this module decide on, at one moment. The cost of comparing two instances does not
 * depend on the number of volumes or snapshots.
 *
 * @param leaving the nodes that are being removed
 * @param names the names of the group's hosts
 * @param stolen the display names of the hosts that were unlinked as stolen
 */
public record ClusterVolumes(
        List<Node> nodes,
        Set<HostId> leaving,
        Map<HostId, String> names,
        Map<HostId, String> stolen,
        VolumeIndex volumes,
        SnapshotIndex snapshots,
        Copies copies,
        Policy policy) {
    /** Returns the name of a host, or its id if the group no longer knows it. */
    public String name(HostId host) {
        return names.getOrDefault(host, stolen.getOrDefault(host, host.value()));
    }

    /** Returns the volumes in use, except for those of excluded namespaces. */
    public List<Source> covered() {
        return volumes.namespaces().stream()
                .filter(namespace -> !policy.excludes(namespace))
                .flatMap(namespace -> volumes.bound(namespace).stream())
                .toList();
    }

    /** Returns whether a volume is not in use, and the schedule has yet to save its last state. */
    public boolean needsLastSnapshot(Volume volume) {
        if (!volume.hasFiles()) {
            return false;
        }
        Source source = volume.source();
        boolean taken = snapshots
                .newest(source)
                .filter(last -> last.trigger() == Trigger.RELEASED && copies.hasLinkedKeyHolder(last))
                .isPresent();
        return switch (volume.use()) {
            case BOUND -> false;
            case REPLACED -> !taken;
            case UNUSED -> !taken && !awaitsBackup(source) && !policy.excludes(source.namespace());
            case UNRECORDED ->
                snapshots
                                .ofUnrecorded(source)
                                .filter(copies::hasLinkedKeyHolder)
                                .isEmpty()
                        && !OfferRules.hasReachedLimit(source.host(), snapshots);
        };
    }

    /** Returns whether a volume is current, and has yet to be restored from a site backup. */
    public boolean awaitsBackup(Source volume) {
        return snapshots.newestIs(volume, Trigger.BACKUP)
                && volumes.in(volume.namespace()).stream()
                        .anyMatch(one -> one.isCurrent() && one.source().equals(volume));
    }

    /** Returns false while a host is still fetching or checking a snapshot of the volume. */
    boolean hasNoIntactCopy(Source volume) {
        return snapshots.ofVolume(volume.volume()).stream()
                .allMatch(snapshot -> !copies.isAvailable(snapshot) && copies.isSettled(snapshot));
    }

    /** Throws if the snapshot exists, but no reachable host can decrypt it. */
    void requireKey(Optional<Snapshot> snapshot) throws RefusedException {
        if (snapshot.isPresent() && !copies.hasKey(snapshot.get())) {
            throw new RefusedException(
                    SnapshotRefusals.NO_KEY,
                    "No reachable host has the key of the snapshot %s of %s"
                            .formatted(
                                    snapshot.get().name(),
                                    snapshot.get().source().claim()));
        }
    }

    public ClusterVolumes with(SnapshotIndex newer) {
        return new ClusterVolumes(nodes, leaving, names, stolen, volumes, newer, copies, policy);
    }

    ClusterVolumes withLeaving(Set<HostId> hosts) {
        Set<HostId> all = new HashSet<>(leaving);
        all.addAll(hosts);
        return new ClusterVolumes(nodes, all, names, stolen, volumes, snapshots, copies, policy);
    }

    boolean servesApi(HostId host) {
        return nodes.stream().anyMatch(node -> node.host().equals(host) && node.servesApi());
    }

    /** Returns whether a host is a node that is not being removed. */
    boolean isStaying(HostId host) {
        return !leaving.contains(host)
                && nodes.stream().anyMatch(node -> node.host().equals(host));
    }

    /** Returns whether a host cannot be reached. The driver notices a lost node some seconds before presence does. */
    public boolean isOffline(HostId host) {
        return !copies.isReachable(host)
                || nodes.stream().anyMatch(node -> node.host().equals(host) && node.lost());
    }

    /** Returns whether a host's node has been drained for a reboot. */
    public boolean isRebooting(HostId host) {
        return nodes.stream().anyMatch(node -> node.host().equals(host) && node.maintenance());
    }

    /** Returns whether a host is lost, or is no longer in the cluster. */
    public boolean isGone(HostId host) {
        return nodes.stream().noneMatch(node -> node.host().equals(host) && !node.lost());
    }

    /** Returns the reachable nodes that are staying in the cluster. */
    Stream<Node> available() {
        return nodes.stream().filter(node -> !isOffline(node.host()) && !leaving.contains(node.host()));
    }

    /**
     * Chooses the hosts for a volume's copies when there is no cluster. They have already been trusted with its data.
     */
    List<HostId> earlierHolders(Source volume, int count) {
        return snapshots.ofVolume(volume.volume()).stream()
                .flatMap(snapshot -> snapshot.holders().keySet().stream().sorted())
                .distinct()
                .filter(host -> !host.equals(volume.host()) && names.containsKey(host))
                .sorted(Comparator.comparing(host -> !copies.isReachable(host)))
                .limit(count)
                .toList();
    }

    /**
     * Chooses the nodes for a volume's copies. Rendezvous hashing keeps the choice stable, so only changes are sent.
     */
    List<HostId> copyTargets(Source volume, int count) {
        Comparator<HostId> failingLast =
                Comparator.comparing(host -> !copies.problem(host).isEmpty());
        return available()
                .map(Node::host)
                .filter(host -> !host.equals(volume.host()))
                .sorted(failingLast.thenComparing(
                        host -> Sha256.hex((volume.claim() + host).getBytes(StandardCharsets.UTF_8))))
                .limit(count)
                .toList();
    }
}
