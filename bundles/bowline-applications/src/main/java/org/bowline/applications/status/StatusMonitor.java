package org.bowline.applications.status;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.values.Values;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the status of all applications up to date on a control-plane node. Thread-safe. Owns the thread
 * {@code bowline-applications-status}.
 */
@Component(immediate = true, service = StatusMonitor.class)
public final class StatusMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StatusMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Duration STALE = Duration.ofSeconds(30);
    private static final Set<String> SHARED_NAMESPACES = Set.of("default", "kube-system");

    /** @param at the value of {@link System#nanoTime} when the reading started */
    private record Reading(List<ApplicationStatus> all, List<Application> applications, long at) {
        boolean isOlderThan(Duration age) {
            return System.nanoTime() - at > age.toNanos();
        }
    }

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final Releases releases;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications-status", this::round);
    private final Map<ReleaseName, List<String>> stuckPods = new ConcurrentHashMap<>();
    private volatile Reading reading = new Reading(List.of(), List.of(), System.nanoTime() - STALE.toNanos());

    @Activate
    public StatusMonitor(
            @Reference KubernetesAccess kubernetes, @Reference ApplicationSlice slice, @Reference Releases releases) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.releases = releases;
        loop.start();
    }

    @Deactivate
    void close() {
        loop.close();
    }

    private Duration round() {
        try {
            refresh();
        } catch (RefusedException e) {
            LOG.trace("This host does not monitor the applications: {}", e.detail());
        }
        return INTERVAL;
    }

    /** Returns the last reading without blocking. The health is unknown if that reading is old. */
    public List<ApplicationStatus> latest() {
        Reading last = reading;
        return last.isOlderThan(STALE)
                ? last.all().stream()
                        .map(one -> one.unknown("The Kubernetes API does not respond"))
                        .toList()
                : last.all();
    }

    /** Like {@link #refresh}, but reuses a reading from the last second unless an operation has advanced since. */
    public synchronized List<ApplicationStatus> current() throws RefusedException {
        return reading.isOlderThan(FRESH)
                        || !reading.applications().equals(slice.all())
                        || reading.all().isEmpty()
                ? refresh()
                : reading.all();
    }

    /**
     * Reads the status of all applications, sorted by name. Blocks on the API server.
     *
     * @throws RefusedException {@code USE_THE_LEADER} if the group has a cluster, and this is not a control-plane node
     */
    public synchronized List<ApplicationStatus> refresh() throws RefusedException {
        long start = System.nanoTime();
        List<Application> applications = slice.all();
        List<ApplicationStatus> all;
        try {
            all = kubernetes.clusterId().isEmpty() ? List.of() : read(applications);
        } catch (IOException e) {
            if (e instanceof RefusedException refused && refused.refusal() == Refusal.USE_THE_LEADER) {
                reading = new Reading(List.of(), List.of(), start);
                throw refused;
            }
            all = lastKnown(applications).stream()
                    .map(one -> one.unknown(String.valueOf(e.getMessage())))
                    .toList();
        }
        reading = new Reading(all, applications, start);
        return all;
    }

    /**
     * @param id {@link ApplicationStatus#id}, or {@code NAME@NAMESPACE}
     * @throws RefusedException {@code NOT_FOUND}, or see {@link #refresh}
     */
    public ApplicationStatus find(String id) throws RefusedException {
        return current().stream()
                .filter(one -> one.id().equals(id) || one.release().toString().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND,
                        "No application is named " + DisplayName.sanitise(id, 120) + "; see app:list"));
    }

    /** Returns the StatefulSet pods that must be deleted, as API paths. Each reading reports a pod only once. */
    public List<String> takeStuckPods(ReleaseName release) {
        return Objects.requireNonNullElse(stuckPods.remove(release), List.of());
    }

    private List<ApplicationStatus> read(List<Application> applications) throws IOException {
        Map<ReleaseName, List<Releases.Stored>> installed = releases.all();
        Map<ReleaseName, Application> known =
                new TreeMap<>(Comparator.comparing(ReleaseName::name).thenComparing(ReleaseName::namespace));
        installed.keySet().forEach(release -> known.put(release, slice.get(release)));
        applications.stream()
                .filter(one -> known.containsKey(one.release()) || !one.isGone(kubernetes.volumes()))
                .forEach(one -> known.put(one.release(), one));
        stuckPods.clear();
        if (known.isEmpty()) {
            return List.of();
        }
        ClusterSnapshot cluster = ClusterSnapshot.read(kubernetes);
        List<ApplicationStatus> all = new ArrayList<>();
        for (Application application : known.values()) {
            ReleaseName release = application.release();
            boolean ownsNamespace = !SHARED_NAMESPACES.contains(release.namespace())
                    && known.keySet().stream()
                                    .filter(one -> one.namespace().equals(release.namespace()))
                                    .count()
                            == 1;
            String id = id(release, known.keySet());
            List<Releases.Stored> revisions = installed.getOrDefault(release, List.of());
            try {
                StatusBuilder builder = new StatusBuilder(
                        cluster,
                        application,
                        read(Releases.current(revisions)),
                        read(revisions.stream().findFirst()),
                        ownsNamespace);
                all.add(builder.status(id));
                if (application.running() != null) {
                    stuckPods.put(release, builder.stuckPods());
                }
            } catch (IOException e) { // one unreadable release must not hide the others
                all.add(placeholder(application, id).unknown(String.valueOf(e.getMessage())));
            }
        }
        return all;
    }

    private Revision read(Optional<Releases.Stored> stored) throws IOException {
        return stored.isPresent() ? releases.read(stored.get()) : Revision.NONE;
    }

    /** Adds the applications that Bowline has installed, because there may be no earlier reading after a restart. */
    private List<ApplicationStatus> lastKnown(List<Application> applications) {
        List<ApplicationStatus> all = new ArrayList<>(reading.all());
        List<ReleaseName> names =
                applications.stream().map(Application::release).toList();
        for (Application application : applications) {
            boolean installed = application.history().stream()
                    .anyMatch(one -> !one.revisions().isEmpty());
            if (installed && all.stream().noneMatch(one -> one.release().equals(application.release()))) {
                all.add(placeholder(application, id(application.release(), names)));
            }
        }
        return all;
    }

    private static ApplicationStatus placeholder(Application application, String id) {
        ClusterSnapshot empty = new ClusterSnapshot(List.of(), List.of(), Map.of(), List.of());
        Revision unknown = new Revision(-1, "", "", "", "", Values.NONE, Rendered.NONE);
        return new StatusBuilder(empty, application, unknown, unknown, false).status(id);
    }

    private static String id(ReleaseName release, Collection<ReleaseName> all) {
        boolean unique =
                all.stream().filter(one -> one.name().equals(release.name())).count() == 1;
        return unique || release.name().equals(release.namespace()) ? release.name() : release.toString();
    }
}
