package org.bowline.cluster.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RotationProgress;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.host.RoleReconciler;
import org.bowline.cluster.host.SecretReport;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits new cluster secrets on the acting host, and ends a rotation once the control plane has followed. It also
 * replaces a secret that no node can provide, or that a takeover has brought back. Confined to the reconcile thread.
 */
final class SecretRotator {
    private static final Logger LOG = LoggerFactory.getLogger(SecretRotator.class);

    private final ClusterWriter writer;
    private final RoleDrivers drivers;
    private final RoleReconciler hostRole;
    private final Audit audit;
    private final Duration patience;
    private final Timer delayed;
    private final Timer missing;

    /** Measures for how long a condition has held for the same secret. */
    private static final class Timer {
        private final LongSupplier nanos;
        private String secretHash = "";
        private long since;

        Timer(LongSupplier nanos) {
            this.nanos = nanos;
        }

        boolean update(Cluster cluster, boolean holds, Duration limit) {
            if (!secretHash.equals(cluster.secretHash())) {
                since = nanos.getAsLong();
            }
            secretHash = holds ? cluster.secretHash() : "";
            return holds && nanos.getAsLong() - since >= limit.toNanos();
        }
    }

    /** @param patience how long a rotation waits for nodes to join and for volumes to be restored */
    SecretRotator(
            ClusterWriter writer,
            RoleDrivers drivers,
            RoleReconciler hostRole,
            Audit audit,
            Duration patience,
            LongSupplier nanos) {
        this.writer = writer;
        this.drivers = drivers;
        this.hostRole = hostRole;
        this.audit = audit;
        this.patience = patience;
        this.delayed = new Timer(nanos);
        this.missing = new Timer(nanos);
    }

    /** Takes the next step, if one is due. Returns whether it has committed an entry. */
    boolean step(Snapshot snapshot, RoleReports hosts) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        RotationProgress rotation = cluster.rotation();
        Optional<SecretReport> own = hosts.keys(cluster, hosts.self());
        if (own.isEmpty()) {
            return false; // only a node that follows the log can pass a secret on
        }
        boolean hasStolenNode = cluster.nodes().stream().anyMatch(node -> snapshot.isStolen(node.host()));
        boolean mayStart =
                rotation.requested() && !hasStolenNode && cluster.upgrading().isEmpty();
        boolean overdue = delayed.update(cluster, mayStart, patience);
        boolean alone = isOnlyLinkedNode(snapshot, cluster);
        boolean lost = missing.update(
                cluster,
                own.get().secret() != SecretReport.Secret.HELD,
                alone ? Duration.ZERO : Group.LEADER_LOST_TIMEOUT);
        long generation = snapshot.view().generation();

        if (mayStart && (overdue || !isRecovering(cluster, hosts))) {
            renew(snapshot, new RotationProgress(false, true, generation), "a rotation was requested");
            return true;
        }
        // A stolen node cannot be expelled until the driver runs, and the driver needs a secret.
        boolean started = hostRole.assignment().isPresent();
        Optional<HostId> witness = revivalWitness(cluster, generation, hosts);
        if ((lost || witness.isPresent()) && !(hasStolenNode && started) && canRotate(cluster)) {
            // A restored site starts with new keys, so there is nothing to wait for.
            boolean rolling = started || !alone;
            String cause = witness.map(
                            host -> snapshot.name(host) + " reports that a takeover has brought back a replaced one")
                    .orElse("the previous one is unavailable");
            renew(snapshot, new RotationProgress(rotation.requested() && rolling, rolling, generation), cause);
            String detail = cluster.name() + " gets a new secret, because " + cause;
            audit.record(AuditEvent.done(Actor.SYSTEM, "cluster.rotate-keys", "", detail));
            return true;
        }
        if (rotation.running() && hasControlPlaneRotated(cluster, hosts)) {
            commit(snapshot, cluster.withRotation(rotation.finish()));
            LOG.info("Cluster {} has replaced its keys", cluster.name());
            return true;
        }
        return false;
    }

    private static boolean isOnlyLinkedNode(Snapshot snapshot, Cluster cluster) {
        return cluster.nodes().stream()
                .map(Node::host)
                .filter(host -> snapshot.view().member(host).isPresent())
                .allMatch(snapshot.view().self()::equals);
    }

    /** A rotation restarts the control plane, which would delay a spare and the applications that wait for it. */
    private static boolean isRecovering(Cluster cluster, RoleReports hosts) {
        return !cluster.handovers().isEmpty()
                || cluster.nodes().stream()
                        .anyMatch(node -> node.stage() != Stage.JOINED && hosts.reachable(node.host()));
    }

    /**
     * Returns a node that has already replaced the secret. Other nodes are believed only once for each takeover, so
     * that a hostile one cannot cause endless rotations.
     */
    private static Optional<HostId> revivalWitness(Cluster cluster, long generation, RoleReports hosts) {
        if (generation <= cluster.rotation().generation()) {
            return Optional.empty();
        }
        return cluster.nodes().stream()
                .map(Node::host)
                .filter(host -> hosts.keys(cluster, host)
                        .filter(keys -> keys.secret() == SecretReport.Secret.REPLACED)
                        .isPresent())
                .findFirst();
    }

    /** Until a node has joined, {@link ActingHostFailover} deals with the loss of the secret. */
    private boolean canRotate(Cluster cluster) {
        return cluster.nodes().stream().anyMatch(node -> node.stage() == Stage.JOINED)
                && drivers.find(cluster.provider().driver())
                        .flatMap(RoleDriver::planKeyRotation)
                        .isPresent();
    }

    /** The driver decides how long its control plane waits for a worker, so no worker can keep a rotation open. */
    private static boolean hasControlPlaneRotated(Cluster cluster, RoleReports hosts) {
        List<Node> awaited = cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .filter(node -> node.stage() != Stage.WAITING && hosts.reachable(node.host()))
                .toList();
        return !awaited.isEmpty()
                && awaited.stream()
                        .allMatch(
                                node -> hosts.keyRotation(cluster, node.host()).isEmpty());
    }

    private void renew(Snapshot snapshot, RotationProgress next, String cause) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        String hash = writer.secrets().create(cluster.id());
        commit(snapshot, cluster.withSecret(hash).withRotation(next));
        LOG.info("Cluster {} has a new secret, because {}", cluster.name(), cause);
    }

    private void commit(Snapshot snapshot, Cluster next) throws IOException {
        writer.commit(next, List.of(), List.of(snapshot.unchanged()), Actor.SYSTEM);
    }
}
