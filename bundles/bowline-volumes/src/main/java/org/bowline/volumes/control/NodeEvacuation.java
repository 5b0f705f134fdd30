package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Moves the volumes and snapshots off a node before it is removed from the cluster, and describes what happens to those
 * that stay. Thread-safe.
 */
@Component
public final class NodeEvacuation implements ClusterStorage {
    private static final String LEAVE_BEHIND = "To leave volumes behind, exclude their namespace from snapshots";

    private final ClusterReader reader;
    private final Jobs jobs;
    private final Replacements replacements;

    @Activate
    public NodeEvacuation(@Reference ClusterReader reader, @Reference Jobs jobs, @Reference Replacements replacements) {
        this.reader = reader;
        this.jobs = jobs;
        this.replacements = replacements;
    }

    @Override
    public String driver() {
        return "kubernetes";
    }

    @Override
    public Plan planEvacuation(HostId host, Optional<HostId> successor) throws IOException {
        ClusterVolumes cluster = reader.withoutCluster();
        DepartureRules rules = new DepartureRules(cluster);
        Plan.Builder plan = rules.evacuation(host);
        if (rules.toMove(Set.of(host)).isEmpty()) {
            return plan.build();
        }
        // The volumes of other departing nodes need the same space.
        Set<HostId> hosts = new HashSet<>(cluster.leaving());
        hosts.retainAll(cluster.copies().reports().keySet());
        hosts.add(host);
        try {
            replacements.checkEvacuation(hosts, rules.toMove(hosts)::contains);
        } catch (RefusedException e) {
            if (successor.isPresent() && e.reason().is(SnapshotRefusals.NO_NODE)) {
                plan.warning("%s. The removal waits until %s can take the volumes"
                        .formatted(e.detail(), cluster.name(successor.get())));
            } else {
                plan.missing(cluster.name(host), e.reason()).warning(LEAVE_BEHIND);
            }
        }
        return plan.build();
    }

    @Override
    public Plan planLoss(HostId host) throws IOException {
        return new DepartureRules(reader.withoutCluster()).loss(host);
    }

    @Override
    public Plan planDeletion() throws IOException {
        return new DepartureRules(reader.withoutCluster()).deletion();
    }

    @Override
    public Plan planRestore(Instant takenAt) throws IOException {
        Plan versions = OriginCheck.newerThan(
                takenAt, reader.recorded(), reader.origins()::of, jobs.user().orElse(null));
        return Plan.titled("Volumes")
                .phrase(versions.phrase())
                .include(versions)
                .include(planRecovery())
                .build();
    }

    /**
     * Earlier objects can bind a claim to a replaced volume, and a kubelet mounts that unless its host has fenced it. A
     * lost host only causes a warning, because it may never return.
     */
    @Override
    public Plan planRecovery() throws IOException {
        Plan.Builder plan = Plan.titled("Volumes");
        for (Node node : reader.unreachableNodes()) {
            List<String> claims = unfencedClaims(node.host());
            if (claims.isEmpty()) {
                continue;
            }
            String problem = "%s has not confirmed that pods can no longer mount its earlier volume of %s"
                    .formatted(node.hostName(), String.join(", ", claims));
            if (node.lost()) {
                plan.basedOn(node.host().value())
                        .warning(
                                problem
                                        + ". Keep that host off until the pods run on their current volumes again, or their writes in the meantime may be lost");
            } else {
                plan.missing(
                        node.hostName(),
                        new Reason(
                                SnapshotRefusals.NOT_FENCED,
                                problem + ". The host responds, but its volumes module does not"));
            }
        }
        return plan.build();
    }

    private List<String> unfencedClaims(HostId host) {
        // Jobs first, so that a job that finishes concurrently is found in the records.
        Stream<Source> replacing = jobs.unfinished().stream().flatMap(job -> job.oldVolumes().stream());
        Stream<Source> replaced = reader.recorded().all().stream()
                .filter(volume -> volume.use() == VolumeIndex.Use.REPLACED)
                .map(VolumeIndex.Volume::source);
        Set<String> retired = reader.retiredOn(host);
        return Stream.concat(replacing, replaced)
                .filter(volume -> volume.host().equals(host) && !retired.contains(volume.volume()))
                .map(Source::claim)
                .distinct()
                .sorted()
                .toList();
    }

    /** Starts the next move. Throws until the node has neither a current volume nor the only copy of a snapshot. */
    @Override
    public void evacuate(HostId host) throws IOException {
        requireNoJob(host);
        ClusterVolumes cluster = reader.live();
        List<Source> moving = new DepartureRules(cluster).toMove(Set.of(host));
        if (!moving.isEmpty() && !cluster.copies().isReachable(host)) {
            throw unreachable(cluster.name(host));
        }
        if (!moving.isEmpty()) {
            String namespace = moving.get(0).namespace();
            startMove(namespace, moving);
            throw new IOException("Moving the volumes of " + namespace);
        }
        for (Snapshot snapshot : cluster.snapshots().assignedTo(host)) {
            boolean noOtherCopy = cluster.copies().of(snapshot).stream()
                    .noneMatch(other -> !other.equals(host) && cluster.isStaying(other));
            // A node whose module is restarting reports no copies.
            boolean mayHaveCopy = cluster.copies().of(snapshot).contains(host)
                    || !cluster.copies().isReachable(host);
            if (noOtherCopy
                    && mayHaveCopy
                    && !cluster.policy().excludes(snapshot.source().namespace())) {
                if (!cluster.copies().isReachable(host)) {
                    throw unreachable(cluster.name(host));
                }
                throw new IOException("Waiting for another node to copy the snapshot %s of %s"
                        .formatted(snapshot.name(), snapshot.source().claim()));
            }
        }
    }

    private static IOException unreachable(String host) {
        return new IOException(
                "Waiting for the volumes module on " + host + ". If the host is lost for good, remove the node again");
    }

    private void requireNoJob(HostId host) throws IOException {
        for (Job job : jobs.unfinished()) {
            if (job.involves(host)) {
                throw new IOException("Waiting for the operation \"" + job.title() + "\"");
            }
        }
    }

    private void startMove(String namespace, List<Source> volumes) throws IOException {
        try {
            replacements.startAutomatically(Job.Type.MOVE, namespace, volumes::contains);
        } catch (RefusedException e) {
            throw new IOException(
                    "Cannot move the volumes of " + namespace + " yet. " + e.detail() + ". " + LEAVE_BEHIND, e);
        }
    }
}
