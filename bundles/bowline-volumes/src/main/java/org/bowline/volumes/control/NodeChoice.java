package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.node.NodeTasks.Space;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;

/** Chooses nodes for new volumes. Each choice uses up space and resources for the next ones. Not thread-safe. */
final class NodeChoice {
    /** Asks a host for its free space. Only the nodes that are needed for a decision are asked. */
    interface Disks {
        Space space(HostId host) throws IOException;
    }

    /**
     * Volumes that go to one node.
     *
     * @param pods the pods that must be able to run there
     */
    record Demand(List<Source> volumes, List<Pod> pods, Job.Type type) {}

    /**
     * @param obstacles why the node cannot run the pods
     * @param excluded whether one of the obstacles is certain to remain
     * @param shortages why the volumes may not fit
     */
    record Candidate(Node node, List<String> obstacles, boolean excluded, List<String> shortages) {
        boolean isSuitable() {
            return obstacles.isEmpty() && shortages.isEmpty();
        }

        /** Describes a node that is not suitable. */
        String problem() {
            return node.hostName() + " " + (obstacles.isEmpty() ? shortages : obstacles).get(0);
        }
    }

    private final ClusterVolumes cluster;
    private final Scheduling scheduling;
    private final String master;
    private final Disks disks;
    private final Map<HostId, Space> remaining = new HashMap<>();
    private final List<Source> planned = new ArrayList<>();

    /** @param master the id of the master key for new snapshots */
    NodeChoice(ClusterVolumes cluster, Scheduling scheduling, String master, Disks disks) {
        this.cluster = cluster;
        this.scheduling = scheduling;
        this.master = master;
        this.disks = disks;
    }

    /** Assesses the allowed nodes until one is suitable. Returns them with the best one first. */
    List<Candidate> assess(Demand demand, Predicate<Node> allowed, Optional<HostId> preferred) {
        Comparator<Node> preferredFirst = Comparator.comparing(node -> !preferred.equals(Optional.of(node.host())));
        List<Candidate> assessed = new ArrayList<>();
        for (Node node : cluster.available()
                .filter(allowed)
                .sorted(preferredFirst.thenComparing(preference(demand.volumes().get(0))))
                .toList()) {
            List<String> obstacles = obstacles(node, demand);
            boolean needsSpace = obstacles.isEmpty() && demand.type() != Job.Type.RESET;
            boolean excluded =
                    !obstacles.isEmpty() && (!node.runsWorkloads() || scheduling.excludes(node.name(), demand.pods()));
            Candidate candidate =
                    new Candidate(node, obstacles, excluded, needsSpace ? shortages(node.host(), demand) : List.of());
            if (candidate.isSuitable()) {
                return List.of(candidate);
            }
            assessed.add(candidate);
        }
        assessed.sort(Comparator.comparing(Candidate::excluded)
                .thenComparing(candidate -> !candidate.obstacles().isEmpty()));
        return assessed;
    }

    void reserve(Node node, Demand demand) {
        demand.pods().forEach(pod -> scheduling.place(pod, node.name()));
        demand.volumes().forEach(volume -> planned.add(new Source(volume.claim(), volume.volume(), node.host())));
        remaining.computeIfPresent(node.host(), (host, space) -> after(space, host, demand));
    }

    private List<String> obstacles(Node node, Demand demand) {
        if (!node.host().equals(demand.volumes().get(0).host())) {
            return node.runsWorkloads()
                    ? scheduling.obstacles(node.name(), demand.pods())
                    : List.of("does not run workloads");
        }
        // Staying is no worse for a pod that has no node now, such as one of a broken version that is being rolled
        // back.
        List<Pod> scheduled = demand.pods().stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .toList();
        return scheduled.isEmpty() ? List.of() : scheduling.obstacles(node.name(), scheduled);
    }

    private List<String> shortages(HostId host, Demand demand) {
        Space free;
        try {
            Space known = remaining.get(host);
            free = known == null ? disks.space(host) : known;
        } catch (IOException e) {
            return List.of("has not reported its free space: " + SnapshotRefusals.detail(e));
        }
        remaining.put(host, free);
        Space left = after(free, host, demand);
        if (left.volumes() < 0) {
            return List.of("needs " + CommandOutput.size(-left.volumes()) + " more disk space");
        }
        return left.store() < 0
                ? List.of("needs " + CommandOutput.size(-left.store()) + " more space for snapshots")
                : List.of();
    }

    /** The data passes through the host's snapshot store, where it may not be compressible. */
    private Space after(Space free, HostId host, Demand demand) {
        long files = 0;
        long fetched = 0;
        for (Source volume : demand.volumes()) {
            long bytes =
                    cluster.volumes().find(volume.volume()).map(Volume::bytes).orElse(0L);
            KeyId key = keyOfTransfer(volume, demand);
            long held = cluster.snapshots().ofVolume(volume.volume()).stream()
                    .filter(snapshot -> snapshot.key().equals(key))
                    .filter(snapshot -> cluster.copies().of(snapshot).contains(host))
                    .findFirst()
                    .map(snapshot -> snapshot.contents().bytes())
                    .orElse(0L);
            files += bytes;
            fetched += Math.max(0, bytes - held);
        }
        return new Space(
                free.volumes() - files - (free.sameDisk() ? fetched : 0), free.store() - fetched, free.sameDisk());
    }

    /**
     * Only snapshots with the same key share chunks. A move takes a new snapshot, and a restore usually fetches the
     * newest.
     */
    private KeyId keyOfTransfer(Source volume, Demand demand) {
        KeyId current = new KeyId(master, volume.claim(), volume.host());
        return demand.type() == Job.Type.MOVE
                ? current
                : cluster.snapshots().newest(volume).map(Snapshot::key).orElse(current);
    }

    /**
     * Prefers the current host, then one with space, then one without volumes of the namespace, then one with a copy.
     */
    private Comparator<Node> preference(Source volume) {
        Set<HostId> occupied = new HashSet<>();
        cluster.volumes().bound(volume.namespace()).forEach(other -> occupied.add(other.host()));
        planned.stream()
                .filter(other -> other.matches(volume.namespace()))
                .forEach(other -> occupied.add(other.host()));
        Set<HostId> holders = new HashSet<>();
        for (Snapshot snapshot : cluster.snapshots().ofVolume(volume.volume())) {
            holders.addAll(cluster.copies().of(snapshot));
        }
        return Comparator.comparing((Node node) -> scheduling.isCordoned(node.name()))
                .thenComparing(node -> !node.host().equals(volume.host()))
                .thenComparing(node -> cluster.copies().isFull(node.host()))
                .thenComparing(node -> occupied.contains(node.host()))
                .thenComparing(node -> !holders.contains(node.host()));
    }
}
