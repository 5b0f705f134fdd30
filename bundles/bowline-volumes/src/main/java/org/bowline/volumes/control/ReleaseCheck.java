package org.bowline.volumes.control;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.group.Precondition;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;

/** Decides whether a capture is a volume's last state, which it is not if a claim gets the volume before its commit. */
final class ReleaseCheck {
    private final ClaimRecords records;
    private final Set<Source> replaced = new HashSet<>();
    private final Map<Source, Precondition> unused = new HashMap<>();

    /** Create this before the capture. Does not block, and throws if the informer cache is stale. */
    ReleaseCheck(ClusterReader reader, List<Source> volumes) throws IOException {
        records = reader.records();
        for (Source volume : volumes) {
            Precondition notBoundAgain = records.unchanged(volume.claim()); // first, because a claim precedes that
            ClaimRecord record = records.get(volume.claim()).orElse(null);
            if (record == null || !record.isCurrent(volume.volume())) {
                replaced.add(volume);
            } else if (!reader.hasCluster() || !BindingRules.isRequested(record, reader.freshState())) {
                unused.put(volume, notBoundAgain);
            }
        }
    }

    /** Returns the trigger with which an edit lists the capture, and makes the edit depend on that decision. */
    Trigger decide(ClusterVolumes cluster, Source volume, SnapshotCatalog.Edit edit) {
        if (replaced.contains(volume)) {
            return Trigger.RELEASED;
        }
        if (cluster.volumes().bound(volume.namespace()).contains(volume)) { // an etcd restore changes no record
            return Trigger.SCHEDULED;
        }
        Precondition notBoundAgain = records.unchanged(volume.claim());
        edit.require(notBoundAgain);
        return notBoundAgain.equals(unused.get(volume)) ? Trigger.RELEASED : Trigger.SCHEDULED;
    }
}
