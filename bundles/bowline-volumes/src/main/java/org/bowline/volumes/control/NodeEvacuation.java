package org.bowline.volumes.control;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.StoredObjects;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the volumes and snapshots off a node before it is removed from the cluster, restores those of a lost node, and
 * describes what happens to those that stay. Thread-safe.
 */
@Component
public final class NodeEvacuation implements ClusterStorage {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEvacuation.class);
    private static final String NOT_READY = "node.kubernetes.io/not-ready";
    private static final String LEAVE_BEHIND = "To leave volumes behind, exclude their namespace from snapshots";

    private final ClusterReader reader;
    private final Jobs jobs;
    private final Replacements replacements;
    private final SnapshotCatalog catalog;

    @Activate
    public NodeEvacuation(
            @Reference ClusterReader reader,
            @Reference Jobs jobs,
            @Reference Replacements replacements,
            @Reference SnapshotCatalog catalog) {
        this.reader = reader;
        this.jobs = jobs;
        this.replacements = replacements;
        this.catalog = catalog;
    }

    @Override
    public String driver() {
        return "kubernetes";
    }

    @Override
    public Plan planEvacuation(HostId host, Optional<HostId> successor) throws IOException {
        ClusterVolumes cluster = reader.withoutCluster();
        DepartureRules rules = new DepartureRules(cluster);
        Plan.Builder plan = rules.evacuation(host, successor);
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
    public Plan planRestore(Instant takenAt) {
        return OriginCheck.newerThan(
                takenAt, reader.recorded(), reader.origins()::of, jobs.user().orElse(null));
    }

    @Override
    public void fence(StoredObjects objects) throws IOException {
        // These jobs have stopped the pods, and can switch at any moment. After a takeover, they are reverted instead.
        List<Source> switching = jobs.unfinished().stream()
                .filter(job -> job.phase() == Job.Phase.FINALISING && !jobs.precedesTakeover(job))
                .flatMap(job -> job.oldVolumes().stream())
                .toList();
        Set<Source> claimed = new RecoveryFence(objects, reader.records(), switching).apply();
        try {
            catalog.demoteLastSnapshots(claimed);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) { // the API server must start without a quorum
            LOG.warn(
                    "Cannot record that etcd has brought back deleted claims; the controller will retry: {}",
                    SnapshotRefusals.detail(e));
        }
    }

    /**
     * Starts the next move. Throws until the node has neither a current volume nor the only copy of a snapshot or its
     * key.
     */
    @Override
    public void evacuate(HostId host, Optional<HostId> successor) throws IOException {
        requireNoJob(host);
        ClusterVolumes cluster = reader.live();
        List<Source> moving = new DepartureRules(cluster).toMove(Set.of(host));
        if (!moving.isEmpty() && !cluster.copies().isReachable(host)) {
            throw unreachable(cluster.name(host));
        }
        if (!moving.isEmpty()) {
            String namespace = moving.get(0).namespace();
            requireReady(cluster, successor);
            startMove(namespace, moving, successor);
            throw new IOException("Moving the volumes of " + namespace);
        }
        if (new DepartureRules(cluster).hasKeyToHandOver(host)) {
            throw cluster.copies().isReachable(host)
                    ? new IOException("Waiting for another control-plane node to get the keys of the snapshots")
                    : unreachable(cluster.name(host));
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

    @Override
    public Rescue planRescue(HostId host, Optional<HostId> successor) throws IOException {
        DepartureRules rules = new DepartureRules(reader.withoutCluster());
        Map<String, ClaimUsers> users = new HashMap<>();
        try {
            for (String namespace : rules.namespacesWithSeveralVolumes(host)) {
                users.put(namespace, reader.users(namespace));
            }
        } catch (IOException e) { // the plan warns about this
            LOG.debug("Cannot read which volumes share a pod", e);
        }
        return rules.rescue(host, successor, users, Instant.now());
    }

    /** Restores one namespace at a time, so that each plan sees the remaining space. A refused one blocks no other. */
    @Override
    public void rescue(HostId host, Optional<HostId> successor, Map<String, Long> copies) throws IOException {
        requireNoJob(host);
        ClusterVolumes cluster = reader.live();
        DepartureRules rules = new DepartureRules(cluster);
        List<Source> lost = rules.toRestore(host, copies.keySet());
        if (lost.isEmpty()) {
            return;
        }
        requireReady(cluster, successor);
        List<String> problems = new ArrayList<>();
        for (String namespace : lost.stream().map(Source::namespace).distinct().toList()) {
            for (Set<Source> volumes : restoreAttempts(rules, namespace, lost)) {
                Replacement restore = new Replacement(Job.Type.RESTORE, namespace, volumes::contains, "", "");
                try {
                    replacements.startAutomatically(restore.preferring(successor), copies);
                } catch (RefusedException e) {
                    problems.add("Cannot restore the volumes of " + namespace + " yet. " + e.detail());
                    continue;
                }
                throw new IOException("Restoring the volumes of " + namespace);
            }
        }
        throw new IOException(problems.get(0) + ". If this lasts, use volume:restore or volume:reset");
    }

    /**
     * Starts with the whole namespace, whose pods may need each other. If that is refused, each pod's volumes follow.
     */
    private Set<Set<Source>> restoreAttempts(DepartureRules rules, String namespace, List<Source> lost)
            throws IOException {
        List<Source> all =
                lost.stream().filter(volume -> volume.matches(namespace)).toList();
        Set<Set<Source>> attempts = new LinkedHashSet<>();
        attempts.add(Set.copyOf(all));
        if (all.size() > 1) {
            ClaimUsers users = reader.users(namespace);
            all.forEach(volume -> attempts.add(Set.copyOf(rules.mountedWith(volume, users))));
        }
        return attempts;
    }

    /** Kubernetes taints a new node for a moment, which would send the volumes to another one. */
    private void requireReady(ClusterVolumes cluster, Optional<HostId> successor) throws IOException {
        if (successor.isEmpty()) {
            return;
        }
        ClusterState state = reader.freshState();
        boolean ready = cluster.available()
                .filter(node -> node.host().equals(successor.get()))
                .flatMap(node -> state.nodes().get(node.name()).stream())
                .anyMatch(node -> node.getSpec().getTaints().stream()
                        .noneMatch(taint -> taint.getKey().equals(NOT_READY)));
        if (!ready) {
            throw new IOException(
                    "Waiting for %s to be ready. To use the other nodes instead, remove it from the cluster"
                            .formatted(cluster.name(successor.get())));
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

    private void startMove(String namespace, List<Source> volumes, Optional<HostId> successor) throws IOException {
        try {
            Replacement move = new Replacement(Job.Type.MOVE, namespace, volumes::contains, "", "");
            replacements.startAutomatically(move.preferring(successor), Map.of());
        } catch (RefusedException e) {
            throw new IOException(
                    "Cannot move the volumes of " + namespace + " yet. " + e.detail() + ". " + LEAVE_BEHIND, e);
        }
    }
}
