package org.bowline.driver.kubernetes.recovery;

import java.io.IOException;
import java.util.List;
import org.bowline.driver.kubernetes.model.ClusterHosts;

/**
 * This host as the node from which etcd is rebuilt. Thread-safe; calls block only on disk I/O. They throw a
 * {@link org.bowline.api.RefusedException} unless this host is running a control-plane node.
 */
public interface Seed {
    /** @param snapshots the names of the etcd snapshots on this node */
    record State(ClusterHosts hosts, boolean hasEtcdData, List<String> snapshots) {}

    State state() throws IOException;

    /** Returns whether this node has carried out the recovery, and its API server works again. */
    boolean hasCompleted(long epoch) throws IOException;
}
