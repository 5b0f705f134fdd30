package org.bowline.cluster.host;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.cluster.Cluster;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.cluster.state.ClusterSlices;

/**
 * What this host was last told to run, kept on its disk: so that it is ended some day, whatever happens in between.
 *
 * @param cluster id of the cluster
 * @param driver name of what runs it
 * @param group id of the group that wanted it
 * @param revision of that group at which it was wanted
 * @param version the {@link RoleReport#version} that it was told last
 * @param nodes a hash of the nodes that the cluster had then
 * @param restarts how many of the restarts that were asked for it has carried out
 */
record AssignedRole(String cluster, String driver, String group, long revision, int version, int nodes, int restarts) {

    static Optional<AssignedRole> read(StateFile file) throws IOException {
        return file.readOrSetAside(bytes -> Json.MAPPER.readValue(bytes, AssignedRole.class));
    }

    void write(StateFile file) throws IOException {
        file.write(Json.MAPPER.writeValueAsBytes(this));
    }

    /** What the log wants of this host now. */
    static AssignedRole of(ClusterSlices.Snapshot snapshot, Cluster.Node node) {
        Cluster cluster = snapshot.cluster().orElseThrow();
        return new AssignedRole(
                cluster.id(),
                cluster.provider().driver(),
                snapshot.view().id(),
                snapshot.view().revision(),
                RoleReport.version(cluster.providerOf(node.host())),
                cluster.nodes().stream().map(snapshot::peer).toList().toString().hashCode(),
                node.restarts());
    }

    /** Whether both say the same, at whatever revision. */
    boolean isLike(AssignedRole other) {
        return equals(new AssignedRole(
                other.cluster, other.driver, other.group, revision, other.version, other.nodes, other.restarts));
    }

    /**
     * Whether what this host sees of its group may be older than the assignment: after a start the log is read from its
     * beginning.
     */
    boolean isNewerThan(ClusterSlices.Snapshot snapshot) {
        return snapshot.view().id().equals(group) && snapshot.view().revision() < revision;
    }
}
