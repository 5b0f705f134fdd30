package org.bowline.applications.origin;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OriginOrder;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.PodRollout;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.VolumeUser;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Records which revision the data in each volume belongs to, and finds the values for that data. Thread-safe. Calls
 * block on the API server and the group's commit.
 */
@Component(
        immediate = true,
        service = {Origins.class, VolumeUser.class})
public final class Origins implements VolumeUser {
    /** The data of a claim, in its volume or in a snapshot. */
    private record ClaimData(String claim, Origin origin) {}

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final ApplicationOperations operations;
    private final Releases releases;
    private final ApplicationData data;
    private final ValueStore store;

    @Activate
    public Origins(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference ApplicationOperations operations,
            @Reference Releases releases,
            @Reference ApplicationData data,
            @Reference ValueFiles files) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.operations = operations;
        this.releases = releases;
        this.data = data;
        store = new ValueStore(kubernetes, files);
    }

    /** Makes the revision that an operation has just deployed the origin of its volumes. */
    public void confirm(ReleaseName release) throws IOException {
        assign(ReleaseState.read(release, slice, releases), true);
    }

    /**
     * Like {@link #confirm}, but without a confirmed plan. Data keeps its origin if it is ahead of the release, or was
     * restored with other passwords or while the application is stopped.
     */
    public void update(ReleaseState state) throws IOException {
        assign(state, false);
    }

    /** Catches up with other Helm clients, and with volumes that were created or restored after an operation. */
    void updateIdle(ClusterState cluster) throws IOException {
        for (List<Stored> cached : Releases.byRelease(cluster.secrets().all()).values()) {
            ReleaseName release = cached.get(0).release();
            if (operations.task(release).isEmpty() && !ofOtherRevisions(cached).isEmpty()) {
                update(ReleaseState.read(release, slice, releases));
            }
        }
    }

    /** Returns the releases that {@link #updateIdle} skips. */
    Set<ReleaseName> busyReleases() {
        return operations.tasks().keySet();
    }

    private void assign(ReleaseState state, boolean confirmed) throws IOException {
        List<Volume> candidates = ofOtherRevisions(state.revisions());
        if (candidates.isEmpty()) {
            return;
        }
        Stored deployed = state.current().orElseThrow();
        Revision revision = releases.read(deployed);
        Set<String> volumes = new HashSet<>();
        for (Volume volume : candidates) {
            Optional<Origin> origin = volume.origin();
            if (confirmed || origin.isEmpty() || mayReplace(volume, origin.get(), state, revision)) {
                volumes.add(volume.id());
            }
        }
        if (!volumes.isEmpty()) {
            store.put(deployed.uid(), KeptValues.of(revision));
            data.requireVolumes().setOrigin(volumes, OriginRules.originOf(deployed, revision));
        }
    }

    private boolean mayReplace(Volume volume, Origin origin, ReleaseState state, Revision revision) throws IOException {
        if (!OriginOrder.isOf(origin, state.application().release())) {
            // Two releases can declare one claim. They would replace each other in every round.
            return releases.cached(new ReleaseName(origin.namespace(), origin.application()))
                    .isEmpty();
        }
        if (OriginOrder.isAhead(origin, state)) {
            return compare(origin, revision).isEmpty();
        }
        if (!OriginOrder.isRestored(volume, state, data.requireVolumes().originsInUse())) {
            return true;
        }
        PodRollout pods = new PodRollout(kubernetes.state(), kubernetes.nodes(), revision.rendered());
        if (state.isUnreverted() || pods.hasStoppedWorkloads()) {
            return false; // the installed version has not taken over the restored data
        }
        // The running version migrates restored data, but cannot be expected to change the passwords in it.
        Optional<KeptValues> kept = store.get(origin.id());
        return kept.isPresent()
                && OriginRules.otherPasswords(kept.get(), revision).isEmpty();
    }

    /** Returns the volumes that the deployed revision uses, but is not the origin of. */
    private List<Volume> ofOtherRevisions(List<Stored> revisions) throws IOException {
        Optional<Stored> deployed = Releases.current(revisions).filter(Stored::isDeployed);
        if (deployed.isEmpty() || !releases.isReadable(deployed.get())) {
            return List.of();
        }
        Rendered rendered = releases.read(deployed.get()).rendered();
        if (rendered.claims().isEmpty()) {
            return List.of();
        }
        return data.requireVolumes().current().stream()
                .filter(volume -> rendered.hasClaim(volume.claim()))
                .filter(volume -> !volume.origin().map(Origin::id).equals(deployed.map(Stored::uid)))
                .toList();
    }

    /** Returns the origin whose values the next revision starts from, unless it starts from the release's own. */
    public Optional<Origin> inherited(ReleaseState state) throws IOException {
        Volumes volumes = data.requireVolumes();
        ReleaseName release = state.application().release();
        boolean installed = state.current().isPresent();
        Comparator<Origin> byAge = Comparator.comparing(Origin::created).thenComparingInt(Origin::revision);
        Optional<Origin> ofVolume = firstWithValues(volumes.current().stream()
                .flatMap(volume -> volume.origin().map(origin -> new ClaimData(volume.claim(), origin)).stream())
                .filter(one ->
                        installed ? OriginOrder.isAhead(one.origin(), state) : OriginOrder.isOf(one.origin(), release))
                .sorted(Comparator.comparing(ClaimData::origin, byAge.reversed())));
        if (ofVolume.isPresent() || installed || !state.application().isGone(volumes.current())) {
            return ofVolume;
        }
        return ofNewestSnapshot(release);
    }

    private Optional<Origin> ofNewestSnapshot(ReleaseName release) throws IOException {
        return firstWithValues(data.requireVolumes().snapshots().stream()
                .flatMap(snapshot -> snapshot.origin().map(origin -> new ClaimData(snapshot.claim(), origin)).stream())
                .filter(one -> OriginOrder.isOf(one.origin(), release)));
    }

    /** Skips data that was restored into another claim, because the application will not run on that copy. */
    private Optional<Origin> firstWithValues(Stream<ClaimData> candidates) throws IOException {
        for (ClaimData candidate : candidates.distinct().toList()) {
            Optional<KeptValues> kept = store.get(candidate.origin().id());
            if (kept.isPresent() && kept.get().hasClaim(candidate.claim())) {
                return Optional.of(candidate.origin());
            }
        }
        return Optional.empty();
    }

    /** Returns the values that the next revision starts from. */
    public Values values(ReleaseState state) throws IOException {
        Optional<Origin> origin = inherited(state);
        Optional<KeptValues> kept = origin.isPresent() ? store.get(origin.get().id()) : Optional.empty();
        return kept.isPresent()
                ? kept.get().toValues()
                : state.values(releases, kubernetes, data.requireVolumes().current());
    }

    /** Returns the deleted Secrets with the passwords that the chart generated for the data. */
    public List<ChartSecret> secretsToRestore(ReleaseState state, Rendered next) throws IOException {
        ReleaseName release = state.application().release();
        Optional<Origin> origin = inherited(state);
        if (origin.isEmpty() && state.current().isEmpty()) { // the values are those of a failed operation
            origin = ofNewestSnapshot(release);
        }
        Optional<KeptValues> kept = origin.isPresent() ? store.get(origin.get().id()) : Optional.empty();
        List<ChartSecret> missing = new ArrayList<>();
        for (ChartSecret secret : kept.map(values -> values.regeneratedBy(next)).orElse(List.of())) {
            if (!secret.exists(kubernetes.api(), release)) {
                missing.add(secret);
            }
        }
        return missing;
    }

    /** Describes the differences between a revision and the one that wrote some data, as far as they matter. */
    public List<String> compare(Origin origin, Revision revision) throws IOException {
        return OriginRules.mismatches(origin, store.get(origin.id()).orElse(null), revision);
    }

    @Override
    public List<String> mismatches(String claim, Origin origin) throws IOException {
        for (List<Stored> revisions :
                Releases.byRelease(kubernetes.state().secrets().all()).values()) {
            Stored current = Releases.current(revisions).orElseThrow();
            if (!releases.isReadable(current)) {
                if (OriginOrder.isOf(origin, current.release())) {
                    return List.of("The installed release cannot be read, so it was not compared with the data");
                }
            } else if (releases.read(current).rendered().hasClaim(claim)) {
                return current.uid().equals(origin.id()) ? List.of() : compare(origin, releases.read(current));
            }
        }
        return List.of();
    }

    @Override
    public List<String> runningOperations(String namespace) {
        return operations.tasks().values().stream()
                .filter(task -> slice.get(task.release()).claimNamespaces().contains(namespace))
                .map(Task::title)
                .toList();
    }

    @Override
    public Optional<String> otherVersionAt(Instant time, String claim, Origin origin) {
        ReleaseName release = new ReleaseName(origin.namespace(), origin.application());
        return OriginRules.otherVersionAt(time, claim, origin, slice.get(release));
    }
}
