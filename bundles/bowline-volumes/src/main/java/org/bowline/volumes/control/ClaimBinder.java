package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.bowline.api.group.Commit;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.control.BindingRules.Need;
import org.bowline.volumes.control.PersistentVolumes.Origin;
import org.bowline.volumes.node.VolumeHosts;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.StoredVolume;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link BindingRules} for one claim or volume. A new volume is created on its host, then recorded, and
 * only then given a PersistentVolume, so no pod writes to a volume that the group does not know.
 *
 * <p>Thread-safe. Calls block on the API server, the volume's host and the group's commit, and can be repeated.
 */
@Component(service = ClaimBinder.class)
public final class ClaimBinder {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimBinder.class);

    private final KubernetesAccess kubernetes;
    private final ClaimRecords records;
    private final VolumeHosts hosts;
    private final Jobs jobs;
    private final ClusterReader reader;
    private final SnapshotCatalog catalog;

    @Activate
    public ClaimBinder(
            @Reference KubernetesAccess kubernetes,
            @Reference ClaimRecords records,
            @Reference VolumeHosts hosts,
            @Reference Jobs jobs,
            @Reference ClusterReader reader,
            @Reference SnapshotCatalog catalog) {
        this.kubernetes = kubernetes;
        this.records = records;
        this.hosts = hosts;
        this.jobs = jobs;
        this.reader = reader;
        this.catalog = catalog;
    }

    /** A claim, its record and its PersistentVolumes, as read from the API server. */
    record Binding(PersistentVolumeClaim claim, @Nullable ClaimRecord record, ClusterState objects) {
        Need need() {
            return BindingRules.need(claim, record, objects);
        }

        Optional<Source> outdatedVolume() {
            return record == null ? Optional.empty() : BindingRules.outdatedVolume(claim, record, objects);
        }

        boolean hasRecordedVolume() {
            return record != null && !record.erased();
        }
    }

    /** Returns empty if the claim does not exist. */
    Optional<Binding> read(String name) throws IOException {
        ClaimRecord record = records.get(name).orElse(null);
        List<HasMetadata> objects =
                new ArrayList<>(kubernetes.state().storageClasses().all());
        String current = record == null ? "" : record.current().id();
        readVolume(current)
                .ifPresent(objects::add); // before the claim, so that an update for an earlier claim conflicts
        PersistentVolumeClaim claim = readClaim(kubernetes.api(), name).orElse(null);
        if (claim == null) {
            return Optional.empty();
        }
        if (!PersistentVolumes.volumeName(claim).equals(current)) {
            readVolume(PersistentVolumes.volumeName(claim)).ifPresent(objects::add);
        }
        return Optional.of(new Binding(claim, record, ClusterState.of(objects)));
    }

    /** Gives a claim its recorded volume, or a new one if it has none. */
    void bind(Binding binding) throws IOException {
        PersistentVolumeClaim claim = binding.claim();
        ClaimRecord record = binding.record();
        if (binding.need() == Need.PROVISION) {
            provision(claim, record);
        } else if (binding.need() == Need.BIND && record != null) {
            // Commit even if nothing changes, which proves that this node's record is not out of date.
            records.replace(record, record.withCapacity(PersistentVolumes.request(claim)));
            catalog.demoteLastSnapshots(Set.of(record.source()));
            write(
                    new Origin(record.source(), record.generation()),
                    binding.objects().volumes().get(record.current().id()).orElse(null),
                    claim);
        }
    }

    private void provision(PersistentVolumeClaim claim, @Nullable ClaimRecord previous) throws IOException {
        String name = PersistentVolumes.name(claim);
        String selected = claim.getMetadata().getAnnotations().get(PersistentVolumes.SELECTED_NODE);
        HostId host = selectedHost(claim, kubernetes.nodes()).orElse(null);
        // A pod whose other volumes have not moved yet needs its ephemeral ones on the leaving node.
        if (host == null || (reader.leaving().contains(host) && !PersistentVolumes.isEphemeral(claim))) {
            claim.getMetadata().getAnnotations().remove(PersistentVolumes.SELECTED_NODE); // the scheduler chooses again
            ApiCalls.run(kubernetes.api().resource(claim)::update);
        } else if (PersistentVolumes.isEphemeral(claim)) {
            Source volume = new Source(name, PersistentVolumes.ephemeralId(claim), host);
            createEphemeral(volume);
            write(new Origin(volume, PersistentVolumes.EPHEMERAL), null, claim);
        } else {
            long generation = records.nextGeneration(previous);
            String attempt =
                    claim.getMetadata().getUid() + "/" + generation + "/" + host; // a retry reuses the directory
            Source volume =
                    new Source(name, "pvc-" + UUID.nameUUIDFromBytes(attempt.getBytes(StandardCharsets.UTF_8)), host);
            hosts.create(volume, false);
            if (reader.leaving().contains(host)) { // its evacuation may have ended during that call
                throw new IOException(selected + " is being removed from the cluster");
            }
            records.replace(
                    previous,
                    ClaimRecord.after(previous, volume, generation, PersistentVolumes.request(claim), Instant.now()));
            LOG.info("Created the volume {} for {} on {}", volume.volume(), name, selected);
            write(new Origin(volume, generation), null, claim);
        }
    }

    /** Returns the host that the scheduler has chosen for a claim, unless that is lost. */
    static Optional<HostId> selectedHost(PersistentVolumeClaim claim, List<KubernetesAccess.Node> nodes) {
        String selected = claim.getMetadata().getAnnotations().get(PersistentVolumes.SELECTED_NODE);
        return nodes.stream()
                .filter(node -> node.name().equals(selected) && !node.lost())
                .map(KubernetesAccess.Node::host)
                .findFirst();
    }

    /** Has no effect if the volume exists. */
    void createEphemeral(Source volume) throws IOException {
        hosts.create(volume, true);
    }

    /** A conflict is no failure, because the change that caused it makes the caller read the objects again. */
    private void write(Origin origin, @Nullable PersistentVolume existing, PersistentVolumeClaim claim)
            throws IOException {
        Resource<PersistentVolume> volume = kubernetes
                .api()
                .resource(PersistentVolumes.boundTo(
                        existing == null ? PersistentVolumes.create(origin) : existing, claim));
        try {
            ApiCalls.run(existing == null ? volume::create : volume::update);
        } catch (IOException e) {
            if (ApiCalls.status(e) != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** Makes a volume current if it is {@linkplain BindingRules#isNewer newer} than its claim's record. */
    void adopt(PersistentVolume volume, Origin origin) throws IOException {
        ClaimRecord previous = records.get(origin.source().claim()).orElse(null);
        if (BindingRules.isNewer(origin, previous)) {
            long capacity = PersistentVolumes.bytes(volume.getSpec().getCapacity());
            records.replace(
                    previous,
                    ClaimRecord.after(
                            previous,
                            origin.source(),
                            origin.generation(),
                            capacity,
                            Instant.parse(volume.getMetadata().getCreationTimestamp())));
            LOG.warn(
                    "Kubernetes has a newer volume for {} than the group's state; using {}",
                    origin.source().claim(),
                    origin.source().volume());
        }
    }

    /**
     * Returns the commit that makes a job's new volumes current.
     *
     * @throws RefusedException see {@link ClaimRecords#switchTo}
     */
    Commit switchTo(Job job) throws IOException {
        KubernetesSerialization json = kubernetes.api().getKubernetesSerialization();
        return records.switchTo(
                job.items(),
                item -> item.manifest() == null
                        ? 0
                        : PersistentVolumes.request(json.convertValue(item.manifest(), PersistentVolumeClaim.class)));
    }

    /**
     * Deletes the PersistentVolume of an obsolete or ephemeral volume, unless its claim still refers to it. No data is
     * deleted.
     */
    void deleteObject(Source volume) throws IOException {
        if (!isClaimed(kubernetes.api(), volume)) {
            ApiCalls.run(kubernetes.api().persistentVolumes().withName(volume.volume())::delete);
        }
    }

    /** Deletes a volume that is ephemeral or has never been used, unless a job, a record or a claim needs it. */
    void discard(Source volume) throws IOException {
        boolean needed = jobs.busyClaims().contains(volume.claim())
                || records.get(volume.claim())
                        .filter(record -> record.isCurrent(volume.volume()))
                        .isPresent();
        if (!needed && !isClaimed(kubernetes.api(), volume)) {
            hosts.discard(volume);
        }
    }

    /** Asks the API server whether the volume's claim still refers to it. */
    static boolean isClaimed(KubernetesClient api, Source volume) throws IOException {
        return readClaim(api, volume.claim())
                .filter(claim -> refersTo(claim, volume))
                .isPresent();
    }

    static boolean refersTo(PersistentVolumeClaim claim, Source volume) {
        return volume.volume().equals(PersistentVolumes.volumeName(claim))
                || volume.volume().equals(PersistentVolumes.ephemeralId(claim));
    }

    private Optional<PersistentVolume> readVolume(String id) throws IOException {
        KubernetesClient api = kubernetes.api();
        return StoredVolume.isId(id)
                ? ApiCalls.get(() ->
                        Optional.ofNullable(api.persistentVolumes().withName(id).get()))
                : Optional.empty();
    }

    /** @param name as {@code namespace/name} */
    static Optional<PersistentVolumeClaim> readClaim(KubernetesClient api, String name) throws IOException {
        String[] parts = name.split("/", 2);
        return ApiCalls.get(() -> Optional.ofNullable(api.persistentVolumeClaims()
                .inNamespace(parts[0])
                .withName(parts[1])
                .get()));
    }
}
