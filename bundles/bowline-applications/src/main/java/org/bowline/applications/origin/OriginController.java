package org.bowline.applications.origin;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ApplicationData;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.bowline.volumes.api.Origin;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the values on every control-plane node for as long as a volume or a snapshot needs them. On the group's leader,
 * it also keeps the origins up to date. Owns the thread {@code bowline-applications-origins}.
 */
@Component(
        immediate = true,
        service = {})
public final class OriginController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OriginController.class);
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration VERIFY_INTERVAL = Duration.ofHours(1);

    /** Values are stored before their origin is committed, and a site restore lists its snapshots late. */
    private static final Duration GRACE = Duration.ofHours(1);

    /** What a round depends on, in a form that is cheap to compare. */
    private record Inputs(String groupId, long revision, boolean leads, ObjectIndex<?> secrets) {}

    /** What the origins depend on. Most commits change none of it, and reading every release is expensive. */
    private record OriginInputs(ObjectIndex<?> secrets, Map<String, Optional<Origin>> volumes, Set<ReleaseName> busy) {}

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final ApplicationData data;
    private final Origins origins;
    private final ValueFiles files;
    private final LongSupplier nanoTime;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications-origins", this::round);
    private final List<Subscription> watches;

    // Confined to the loop's thread.
    private final Map<String, Long> unusedSince = new HashMap<>();
    private @Nullable Inputs reconciled;
    private @Nullable OriginInputs updated;
    private long verifiedAt; // nanoTime

    @Activate
    public OriginController(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference ApplicationData data,
            @Reference Origins origins,
            @Reference ValueFiles files) {
        this(kubernetes, group, data, origins, files, System::nanoTime);
        loop.start();
    }

    /** Starts no thread; the caller runs each {@link #round}. */
    OriginController(
            KubernetesAccess kubernetes,
            Group group,
            ApplicationData data,
            Origins origins,
            ValueFiles files,
            LongSupplier nanoTime) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.data = data;
        this.origins = origins;
        this.files = files;
        this.nanoTime = nanoTime;
        verifiedAt = nanoTime.getAsLong();
        watches = List.of(group.watch(loop::wake), kubernetes.watch(loop::wake));
    }

    @Deactivate
    @Override
    public void close() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    Duration round() {
        GroupView view = group.view();
        if (!view.hasState()) {
            return ReconcileLoop.IDLE;
        }
        try {
            boolean voter = view.voter() || view.voters().contains(view.self());
            boolean hasCluster = kubernetes.clusterId().isPresent();
            if (!voter) {
                files.deleteIfDemoted(view.id());
            }
            verifyIfDue();
            if (voter && hasCluster) {
                reconcile(view, kubernetes.state());
            } else if (!files.ids().isEmpty()) {
                deleteUnused(List.of());
            } else {
                unusedSince.clear();
            }
            return unusedSince.isEmpty() ? ReconcileLoop.IDLE : GRACE;
        } catch (IOException e) {
            LOG.debug("Cannot update the values that are kept for volumes; will retry: {}", e.toString());
            return RETRY;
        }
    }

    /** A file is otherwise read only when it is needed, and its Secret may be gone by then. */
    private void verifyIfDue() throws IOException {
        long now = nanoTime.getAsLong();
        if (now - verifiedAt >= VERIFY_INTERVAL.toNanos()) {
            verifiedAt = now;
            reconciled = null; // so that the files that are set aside are replicated again
            files.verify();
        }
    }

    private void reconcile(GroupView view, ClusterState cluster) throws IOException {
        if (cluster.isStale()) {
            return;
        }
        Inputs inputs = new Inputs(view.id(), view.revision(), view.leads(), cluster.secrets());
        boolean changed = !inputs.equals(reconciled);
        if (changed) {
            new ValueStore(kubernetes, files).replicate(data.requireVolumes().originsInUse(), cluster);
            files.markVoter(view.id());
            if (view.leads()) {
                updateOrigins(cluster);
            }
        }
        if (changed || unusedSince.values().stream().anyMatch(this::hasExpired)) {
            deleteUnused(view.leads() ? ValueStore.SECRETS.list(cluster) : List.of());
        }
        reconciled = inputs;
    }

    private void updateOrigins(ClusterState cluster) throws IOException {
        Map<String, Optional<Origin>> volumes = new HashMap<>();
        data.requireVolumes().current().forEach(volume -> volumes.put(volume.id(), volume.origin()));
        OriginInputs inputs = new OriginInputs(cluster.secrets(), volumes, origins.busyReleases());
        if (!inputs.equals(updated)) {
            origins.updateIdle(cluster);
            updated = inputs;
        }
    }

    /** @param secrets the ids of the Secrets that this host may delete */
    private void deleteUnused(List<String> secrets) throws IOException {
        Set<String> unused = new HashSet<>(files.ids());
        unused.addAll(secrets);
        unused.removeAll(data.requireVolumes().originsInUse());
        unusedSince.keySet().retainAll(unused);
        for (String id : unused) {
            long since = unusedSince.computeIfAbsent(id, key -> nanoTime.getAsLong());
            if (hasExpired(since)) {
                if (secrets.contains(id)) {
                    ValueStore.SECRETS.delete(kubernetes.api(), id);
                }
                files.delete(id);
                unusedSince.remove(id);
            }
        }
    }

    private boolean hasExpired(long since) {
        return nanoTime.getAsLong() - since >= GRACE.toNanos();
    }
}
