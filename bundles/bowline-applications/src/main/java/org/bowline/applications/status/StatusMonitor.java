package org.bowline.applications.status;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.Task;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.volumes.api.Volumes.Volume;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the status of all applications from the informer cache of a control-plane node. The status is derived when it
 * is requested, and only if one of its inputs has changed.
 *
 * <p>Thread-safe. No call waits for the API server. Owns the thread {@code bowline-applications-status}, which reads
 * each new Helm revision once.
 */
@Component(immediate = true, service = StatusMonitor.class)
public final class StatusMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusMonitor.class);

    /** Everything that the status depends on, in a form that is cheap to compare. */
    private record Inputs(
            String clusterId,
            String groupId,
            long groupRevision,
            List<ObjectIndex<?>> objects,
            List<Node> nodes,
            Optional<List<Volume>> volumes,
            LoadedRevisions revisions) {}

    /** The releases that were last in the cache. They stay listed while it reloads. */
    private record Seen(Optional<String> clusterId, Set<ReleaseName> releases) {
        Set<ReleaseName> in(String cluster) {
            return clusterId.equals(Optional.of(cluster)) ? releases : Set.of();
        }
    }

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final ApplicationSlice slice;
    private final ApplicationOperations operations;
    private final Releases releases;
    private final ApplicationData data;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications-status", this::loadRevisions);
    private final Subscription watch;
    private volatile Seen lastSeen = new Seen(Optional.empty(), Set.of());
    private volatile LoadedRevisions revisions = LoadedRevisions.NONE;

    // Confined to the loop's thread.
    private final Backoff retry = new Backoff(System::nanoTime, Duration.ofSeconds(1), Duration.ofMinutes(2));
    private @Nullable ObjectIndex<?> loadedFor;

    // Guarded by this.
    private @Nullable Inputs derivedFrom;
    private List<ApplicationStatus> derived = List.of();

    @Activate
    public StatusMonitor(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference ApplicationSlice slice,
            @Reference ApplicationOperations operations,
            @Reference Releases releases,
            @Reference ApplicationData data) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.slice = slice;
        this.operations = operations;
        this.releases = releases;
        this.data = data;
        watch = kubernetes.watch(loop::wake);
        loop.start();
    }

    @Deactivate
    @Override
    public void close() {
        watch.close();
        loop.close();
    }

    /** Returns whether an application is being installed or uninstalled. Does not block. */
    boolean isAddedOrRemoved(ReleaseName release) {
        return operations.task(release).filter(Task::addsOrRemoves).isPresent();
    }

    /**
     * Returns the status of all applications, sorted by name. Their health is unknown if the cache is stale.
     *
     * @throws RefusedException {@code USE_THE_LEADER} if the group has a cluster, and this is not a control-plane node
     */
    public List<ApplicationStatus> current() throws RefusedException {
        Optional<String> clusterId = kubernetes.clusterId();
        if (clusterId.isEmpty()) {
            return List.of();
        }
        try {
            ClusterState state = kubernetes.state();
            Duration age = state.age();
            Stream<ApplicationStatus> all =
                    derive(clusterId.get(), state).stream().map(one -> one.withAge(age));
            return state.isStale()
                    ? all.map(one -> one.unknown("The Kubernetes API does not respond"))
                            .toList()
                    : all.toList();
        } catch (IOException e) {
            if (e instanceof RefusedException refused && refused.refusal() == Refusal.USE_THE_LEADER) {
                throw refused;
            }
            return list(clusterId.get()).withoutCluster(lastSeen.in(clusterId.get()), String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #current}, but empty unless this is a control-plane node. */
    public List<ApplicationStatus> latest() {
        try {
            return current();
        } catch (RefusedException e) {
            LOG.trace("This host does not monitor the applications: {}", e.detail());
            return List.of();
        }
    }

    /**
     * Returns the status of one application.
     *
     * @param id {@link ApplicationStatus#id}, or {@code NAME@NAMESPACE}
     * @throws RefusedException {@code NOT_FOUND}, or see {@link #current}
     */
    public ApplicationStatus find(String id) throws RefusedException {
        return current().stream()
                .filter(one -> one.id().equals(id) || one.release().toString().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND,
                        "No application is named " + DisplayName.sanitise(id, 120) + "; see app:list"));
    }

    /** Returns the problem of cluster DNS. A stale cache counts too, because it is no evidence of a recovery. */
    Optional<Finding> dnsProblem() {
        try {
            return new DnsOutage(kubernetes.state(), kubernetes.nodes()).finding(Instant.now());
        } catch (IOException e) { // the applications are reported as unknown
            LOG.trace("This host cannot check cluster DNS: {}", e.toString());
            return Optional.empty();
        }
    }

    private synchronized List<ApplicationStatus> derive(String clusterId, ClusterState state) throws IOException {
        List<ObjectIndex<?>> objects = List.of(
                state.secrets(),
                state.pods(),
                state.deployments(),
                state.statefulSets(),
                state.daemonSets(),
                state.services(),
                state.claims(),
                state.volumes());
        Inputs inputs = new Inputs(
                clusterId,
                group.view().id(),
                group.view().revision(),
                objects,
                kubernetes.nodes(),
                data.knownVolumes(),
                revisions);
        if (!inputs.equals(derivedFrom)) {
            ClusterSnapshot cluster = new ClusterSnapshot(
                    state,
                    inputs.nodes(),
                    inputs.volumes().orElse(List.of()),
                    inputs.volumes().isPresent(),
                    data.knownInterruptions(namespaces(state))); // they change with the group's revision
            derived = list(clusterId).derive(cluster, inputs.revisions());
            derivedFrom = inputs;
        }
        return derived;
    }

    private static List<String> namespaces(ClusterState state) {
        return state.namespaces().all().stream()
                .map(one -> one.getMetadata().getName())
                .toList();
    }

    private StatusList list(String clusterId) {
        return new StatusList(clusterId, operations.tasks(), slice.all());
    }

    private Duration loadRevisions() {
        ClusterState state;
        try {
            state = kubernetes.state();
        } catch (IOException e) {
            LOG.trace("This host has no cache of a cluster: {}", e.toString());
            forget();
            return ReconcileLoop.IDLE;
        }
        if (state.isStale()) {
            return ReconcileLoop.IDLE;
        }
        boolean retryDue = !revisions.errors().isEmpty() && retry.remaining().isZero();
        if (retryDue || !state.secrets().equals(loadedFor)) {
            Map<ReleaseName, List<Stored>> installed =
                    Releases.byRelease(state.secrets().all());
            lastSeen = new Seen(kubernetes.clusterId(), Set.copyOf(installed.keySet()));
            LoadedRevisions before = revisions;
            revisions = before.update(installed.values(), releases::read, retryDue);
            loadedFor = state.secrets();
            boolean newError =
                    !before.errors().keySet().containsAll(revisions.errors().keySet());
            if (newError) { // it may be brief, so it must not inherit the delay of a corrupt release
                retry.reset();
            }
            if (newError || retryDue) {
                retry.recordFailure();
            }
        }
        return revisions.errors().isEmpty() ? ReconcileLoop.IDLE : retry.remaining();
    }

    private synchronized void forget() {
        revisions = LoadedRevisions.NONE;
        loadedFor = null;
        derivedFrom = null;
        derived = List.of();
    }
}
