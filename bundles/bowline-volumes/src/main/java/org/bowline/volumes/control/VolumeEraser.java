package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.node.VolumeHosts;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.state.VolumeInventories;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Erases volumes that no claim uses, with or without a cluster. The caller checks the user's role.
 *
 * <p>Thread-safe. Calls block on the API server, the volume's host and the group's commit.
 */
@Component(service = VolumeEraser.class)
public final class VolumeEraser {
    public static final RefusalType IN_USE = RefusalType.of(
            "volume-in-use",
            409,
            "The volume is in use",
            "To erase all volumes of the claim, run app:uninstall APPLICATION --delete-volume CLAIM, even if the application is already uninstalled. Omit the claim's namespace. Otherwise, replace the volume with volume:reset first.");
    public static final RefusalType NOT_ERASED = RefusalType.of(
            "volume-not-erased",
            409,
            "The volume was not erased",
            "Check that its host is reachable and that no pod uses it. If the host is gone for good, unlink it first.");

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final ClaimRecords records;
    private final VolumeInventories inventories;
    private final Jobs jobs;
    private final VolumeHosts hosts;
    private final SnapshotCatalog catalog;
    private final Audit audit;

    @Activate
    public VolumeEraser(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference ClaimRecords records,
            @Reference VolumeInventories inventories,
            @Reference Jobs jobs,
            @Reference VolumeHosts hosts,
            @Reference SnapshotCatalog catalog,
            @Reference Audit audit) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.records = records;
        this.inventories = inventories;
        this.jobs = jobs;
        this.hosts = hosts;
        this.catalog = catalog;
        this.audit = audit;
    }

    /**
     * Describes an {@link #erase}. The user confirms it by typing the claim.
     *
     * @throws RefusedException {@code NOT_FOUND}, {@link #IN_USE} or {@link SnapshotRefusals#BUSY}
     */
    public Plan plan(String id) throws IOException {
        return describe(erasable(id));
    }

    /**
     * Erases a volume's files, and returns a description of the result. Its snapshots are kept.
     *
     * @throws RefusedException like {@link #plan}, {@code PLAN_CHANGED} or {@link #NOT_ERASED}
     */
    public String erase(String id, Approval approval, Actor actor) throws IOException {
        Volume volume = erasable(id);
        approval.check(describe(volume));
        Source source = volume.source();
        boolean linked = isLinked(source.host());
        String result = linked
                ? "Erased a volume of " + source.claim()
                : "Removed a volume of " + source.claim() + " from the list. Its files stay on the unlinked host";
        audit.run(actor, "volume.delete", id, result, () -> {
            if (linked) {
                eraseFiles(source);
            }
            Optional<ClaimRecord> record = records.get(source.claim());
            if (record.isPresent()) {
                records.replace(record.get(), record.get().without(id));
            }
        });
        return result;
    }

    private void eraseFiles(Source volume) throws IOException {
        onHost(volume, () -> hosts.checkErase(volume));
        // The record changes before the files, so that no new claim gets what an interrupted deletion has left.
        ClaimRecord record = records.get(volume.claim()).orElse(null);
        if (record != null && record.isCurrent(volume.volume())) {
            records.replace(record, record.erasing());
        }
        onHost(volume, () -> hosts.erase(volume));
        inventories.put(volume.host(), hosts.list(volume.host())); // or it would be listed as unrecorded for a moment
    }

    private void onHost(Source volume, Audit.Work request) throws RefusedException {
        try {
            request.run();
        } catch (IOException e) {
            throw new RefusedException(
                    NOT_ERASED,
                    group.view().name(volume.host()) + " did not confirm the deletion: " + SnapshotRefusals.detail(e),
                    e);
        }
    }

    private Volume erasable(String id) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        Volume volume = VolumeIndexer.index(records.all(), inventories.all(), ClusterState.of())
                .find(id)
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND, "There is no volume " + DisplayName.sanitise(id, 60) + "; see volume:list"));
        String name = volume.source().claim();
        if (jobs.busyClaims().contains(name)) {
            throw new RefusedException(SnapshotRefusals.BUSY, "The volume of " + name + " is being replaced");
        }
        if (volume.use() != Use.REPLACED && kubernetes.clusterId().isPresent()) {
            List<PersistentVolumeClaim> users = ApiCalls.list(
                    kubernetes.api().persistentVolumeClaims().inAnyNamespace(),
                    claim -> PersistentVolumes.volumeName(claim).equals(id)
                            || (volume.isCurrent()
                                    && PersistentVolumes.name(claim).equals(name)));
            if (!users.isEmpty()) {
                throw new RefusedException(
                        IN_USE, "The claim " + PersistentVolumes.name(users.get(0)) + " uses the volume");
            }
        }
        return volume;
    }

    private Plan describe(Volume volume) {
        Source source = volume.source();
        Plan.Builder plan = Plan.titled("Delete a volume of " + source.claim())
                .phrase(source.claim())
                .basedOn(source.volume(), volume.use().name());
        Long bytes = volume.bytes();
        if (isLinked(source.host())) {
            plan.change(
                    source.volume(),
                    "is erased on " + group.view().name(source.host()),
                    bytes == null ? "" : CommandOutput.size(bytes));
        } else {
            plan.change(source.volume(), "is no longer listed. Its host is not linked, so its files are not erased");
        }
        if (volume.isCurrent()) {
            plan.warning(
                    "This is the current data of " + source.claim() + ". The next claim with that name starts empty");
        }
        Copies copies = catalog.copies();
        Optional<Instant> newest = catalog.index().ofClaim(source.claim()).stream()
                .filter(snapshot -> snapshot.source().equals(source) && copies.isAvailable(snapshot))
                .map(Snapshot::time)
                .findFirst();
        if (newest.isPresent()) {
            plan.stays("The volume's snapshots are kept. The newest is from "
                    + newest.get().truncatedTo(ChronoUnit.SECONDS));
        } else {
            plan.warning("No reachable host has a snapshot of this volume, so you cannot undo this");
        }
        return plan.build();
    }

    private boolean isLinked(HostId host) {
        return group.view().member(host).isPresent();
    }
}
