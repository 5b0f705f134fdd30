package org.bowline.cluster.host;

import java.io.IOException;
import java.util.Optional;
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
 */
record AssignedRole(String cluster, String driver, String group, long revision) {

    static Optional<AssignedRole> read(StateFile file) throws IOException {
        return file.readOrSetAside(bytes -> Json.MAPPER.readValue(bytes, AssignedRole.class));
    }

    void write(StateFile file) throws IOException {
        file.write(Json.MAPPER.writeValueAsBytes(this));
    }

    /**
     * Whether what this host sees of its group may be older than the assignment: after a start the log is read from its
     * beginning.
     */
    boolean isNewerThan(ClusterSlices.Snapshot snapshot) {
        return snapshot.view().id().equals(group) && snapshot.view().revision() < revision;
    }
}
