package org.bowline.cluster.host;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.cluster.Cluster;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.cluster.state.ClusterSlices;

/**
 * The role that was last assigned to this host. It is stored on disk so that the role can still be cleaned up after a
 * crash or a restart.
 *
 * @param cluster the cluster id
 * @param driver the name of the driver that runs the role
 * @param group the id of the group that assigned the role
 * @param revision the group's revision at the time of the assignment
 * @param version the {@link RoleReport#version} that was last assigned
 * @param nodes a hash of the cluster's nodes at the time of the assignment
 * @param restarts the number of requested restarts that this host has performed
 * @param upgrading see {@link RoleReport#upgrading}
 * @param secret a hash of {@link Cluster#secretHash}
 */
record AssignedRole(
        String cluster,
        String driver,
        String group,
        long revision,
        int version,
        int nodes,
        int restarts,
        boolean upgrading,
        int secret) {

    static Optional<AssignedRole> read(StateFile file) throws IOException {
        return file.readOrSetAside(bytes -> Json.read(bytes, AssignedRole.class));
    }

    void write(StateFile file) throws IOException {
        file.write(Json.MAPPER.writeValueAsBytes(this));
    }

    /** Returns the role that the replicated log currently assigns to this host. */
    static AssignedRole of(ClusterSlices.Snapshot snapshot, Cluster.Node node) {
        Cluster cluster = snapshot.cluster().orElseThrow();
        return new AssignedRole(
                cluster.id(),
                cluster.provider().driver(),
                snapshot.view().id(),
                snapshot.view().revision(),
                RoleReport.version(cluster, node.host()),
                cluster.nodes().stream().map(snapshot::peer).toList().toString().hashCode(),
                node.restarts(),
                RoleReport.isUpgrading(cluster, node.host()),
                cluster.secretHash().hashCode());
    }

    /** Whether the two assignments are equal apart from their revisions. */
    boolean equalsIgnoringRevision(AssignedRole other) {
        return equals(new AssignedRole(
                other.cluster,
                other.driver,
                other.group,
                revision,
                other.version,
                other.nodes,
                other.restarts,
                other.upgrading,
                other.secret));
    }

    /** Whether this assignment is newer than the snapshot. This can happen while the log is replayed at startup. */
    boolean isNewerThan(ClusterSlices.Snapshot snapshot) {
        return snapshot.view().id().equals(group) && snapshot.view().revision() < revision;
    }
}
