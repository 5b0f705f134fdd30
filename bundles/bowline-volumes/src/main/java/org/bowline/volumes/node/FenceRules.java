package org.bowline.volumes.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.StoredVolume.Stage;

/**
 * Decides which volumes of one host pods may mount. A pure function of its components.
 *
 * @param current the claims of the current volumes, by id
 * @param replaced the claims of the replaced volumes, by id
 * @param suspended the current volumes that are about to be replaced
 */
record FenceRules(Map<String, String> current, Map<String, String> replaced, Set<String> suspended) {
    static FenceRules of(HostId host, List<Job> jobs, List<ClaimRecord> records, SnapshotIndex snapshots) {
        FenceRules rules = new FenceRules(new TreeMap<>(), new HashMap<>(), new HashSet<>());
        for (Job job : jobs) {
            if (job.phase() == Job.Phase.FINALISING) {
                job.oldVolumes().forEach(volume -> rules.suspended.add(volume.volume()));
            }
        }
        for (ClaimRecord record : records) {
            record.predecessors().forEach(version -> rules.replaced.put(version.id(), record.claim()));
            if (!record.erased() && record.current().host().equals(host)) {
                rules.current.put(record.current().id(), record.claim());
                if (snapshots.newestIs(record.source(), Snapshot.Trigger.BACKUP)) {
                    rules.suspended.add(record.current().id());
                }
            }
        }
        return rules;
    }

    /** A retired volume stays fenced even if a takeover brings back a record in which it is current. */
    boolean mayMount(String id, Stage stage) {
        return stage == Stage.EPHEMERAL
                || (stage != Stage.RETIRED && current.containsKey(id) && !suspended.contains(id));
    }

    Stage nextStage(String id, Stage stage) {
        if (replaced.containsKey(id)) {
            return Stage.RETIRED;
        }
        return stage == Stage.NEW && current.containsKey(id) ? Stage.USED : stage;
    }

    String claim(String id, String described) {
        return current.getOrDefault(id, replaced.getOrDefault(id, described));
    }
}
