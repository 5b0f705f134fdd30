package org.bowline.volumes.control;

import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Moves the volumes and snapshots off a node before it is removed from the cluster. Thread-safe. */
@Component(
        immediate = true,
        service = {})
public final class NodeEvacuation {
    private final ClusterReader reader;
    private final Jobs jobs;
    private final Replacements replacements;
    private final Subscription guard;

    @Activate
    public NodeEvacuation(
            @Reference KubernetesAccess kubernetes,
            @Reference ClusterReader reader,
            @Reference Jobs jobs,
            @Reference Replacements replacements) {
        this.reader = reader;
        this.jobs = jobs;
        this.replacements = replacements;
        guard = kubernetes.guardRemoval(this::check);
    }

    @Deactivate
    void close() {
        guard.close();
    }

    /** Starts the next move. Throws until the node has neither a volume in use nor the only copy of a snapshot. */
    private void check(HostId host) throws IOException {
        requireNoJob(host);
        ClusterVolumes cluster = reader.live();
        for (Source volume : cluster.covered()) {
            if (volume.host().equals(host)) {
                startMove(volume.namespace(), host);
                throw new IOException("Moving the volumes of " + volume.namespace());
            }
        }
        for (Snapshot snapshot : cluster.snapshots().assignedTo(host)) {
            boolean onlyCopy = cluster.copies().of(snapshot).equals(List.of(host));
            if (onlyCopy && !cluster.policy().excludes(snapshot.source().namespace())) {
                throw new IOException("Waiting for another node to copy the snapshot %s of %s"
                        .formatted(snapshot.name(), snapshot.source().claim()));
            }
        }
    }

    private void requireNoJob(HostId host) throws IOException {
        for (Job job : jobs.unfinished()) {
            if (job.involves(host)) {
                throw new IOException("Waiting for the operation \"" + job.title() + "\"");
            }
        }
    }

    private void startMove(String namespace, HostId host) throws IOException {
        try {
            replacements.startAutomatically(
                    Job.Type.MOVE, namespace, volume -> volume.host().equals(host));
        } catch (RefusedException e) {
            throw new IOException(
                    "Cannot move the volumes of " + namespace + " yet. " + e.detail()
                            + ". To leave them behind, exclude the namespace from snapshots",
                    e);
        }
    }
}
