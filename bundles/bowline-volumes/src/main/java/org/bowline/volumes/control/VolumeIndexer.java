package org.bowline.volumes.control;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.bowline.volumes.state.VolumeInventories.Inventory;

/** Combines the records, the hosts' inventories and the claims into one list. {@link #index} is a pure function. */
final class VolumeIndexer {
    private final Map<String, Volume> volumes = new HashMap<>();
    private final Map<Location, StoredVolume> stored = new LinkedHashMap<>();
    private final Set<String> claimed = new HashSet<>();

    private record Location(HostId host, String id) {}

    private VolumeIndexer() {}

    /** Omits ephemeral volumes, and those that a job is still preparing. */
    static VolumeIndex index(List<ClaimRecord> records, Map<HostId, Inventory> inventories, ClusterState objects) {
        VolumeIndexer indexer = new VolumeIndexer();
        inventories.forEach((host, inventory) ->
                inventory.volumes().forEach(volume -> indexer.stored.put(new Location(host, volume.id()), volume)));
        objects.claims().all().forEach(claim -> indexer.claimed.add(PersistentVolumes.volumeName(claim)));
        for (ClaimRecord record : records) {
            record.predecessors().forEach(version -> indexer.add(record, version, Use.REPLACED, Fault.NONE));
            indexer.addCurrent(record, objects); // last, because a claim may refer to a volume that is being erased
        }
        indexer.stored.forEach(indexer::addIfUnrecorded);
        return new VolumeIndex(indexer.volumes.values());
    }

    private void addCurrent(ClaimRecord record, ClusterState objects) {
        Source source = record.source();
        boolean misbound = objects.claims()
                .get(source.namespace(), source.claimName())
                .flatMap(claim -> BindingRules.outdatedVolume(claim, record, objects))
                .isPresent();
        boolean bound = misbound || claimed.contains(source.volume());
        if (bound || !record.erased()) {
            add(record, record.current(), bound ? Use.BOUND : Use.UNUSED, fault(record, misbound));
        }
    }

    private Fault fault(ClaimRecord record, boolean misbound) {
        StoredVolume report = stored.get(
                new Location(record.current().host(), record.current().id()));
        Stage stage = report == null ? Stage.USED : report.stage();
        if (record.erased() || stage == Stage.MISSING) {
            return Fault.MISSING;
        }
        if (stage == Stage.RETIRED) {
            return Fault.SUPERSEDED;
        }
        if (misbound) {
            return Fault.MISBOUND;
        }
        return stage == Stage.BLOCKED ? Fault.BLOCKED : Fault.NONE;
    }

    private void add(ClaimRecord record, ClaimRecord.Version version, Use use, Fault fault) {
        StoredVolume report = stored.get(new Location(version.host(), version.id()));
        Long bytes = report == null ? null : report.bytes();
        volumes.put(
                version.id(),
                new Volume(record.source(version), use, version.created(), bytes, record.capacity(), fault));
    }

    private void addIfUnrecorded(Location location, StoredVolume report) {
        if (report.stage() == Stage.USED || report.stage() == Stage.RETIRED) {
            Source source = new Source(report.claim(), report.id(), location.host());
            volumes.putIfAbsent(
                    report.id(), new Volume(source, Use.UNRECORDED, Instant.EPOCH, report.bytes(), 0, Fault.NONE));
        }
    }
}
