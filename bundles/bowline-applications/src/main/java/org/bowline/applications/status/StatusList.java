package org.bowline.applications.status;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.OriginOrder;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Task;

/**
 * Decides which applications are listed and under which id, and derives their status. All methods are pure functions.
 *
 * @param tasks the running operations
 * @param records the applications that Bowline has changed
 */
record StatusList(String clusterId, Map<ReleaseName, Task> tasks, List<Application> records) {
    private static final Set<String> SHARED_NAMESPACES = Set.of("default", "kube-system");
    private static final Comparator<ReleaseName> ORDER =
            Comparator.comparing(ReleaseName::name).thenComparing(ReleaseName::namespace);

    /** Returns the status of each application, sorted by name. */
    List<ApplicationStatus> derive(ClusterSnapshot cluster, LoadedRevisions loaded) {
        Map<ReleaseName, List<Stored>> installed =
                Releases.byRelease(cluster.objects().secrets().all());
        Map<ReleaseName, Application> listed = new TreeMap<>(ORDER);
        installed.keySet().forEach(release -> listed.put(release, Application.of(clusterId, release)));
        for (Application application : records) {
            ReleaseName release = application.release();
            if (installed.containsKey(release)
                    || tasks.containsKey(release)
                    || hasUnknownData(cluster, application)
                    || !application.isGone(cluster.volumes())) {
                listed.put(release, application);
            }
        }
        return listed.values().stream()
                .map(one -> new ReleaseState(one, installed.getOrDefault(one.release(), List.of())))
                .map(state -> status(cluster, state, loaded, listed.keySet()))
                .toList();
    }

    private ApplicationStatus status(
            ClusterSnapshot cluster, ReleaseState state, LoadedRevisions loaded, Set<ReleaseName> all) {
        Application application = state.application();
        ReleaseName release = application.release();
        Task task = tasks.get(release);
        Optional<Stored> stored = state.current();
        Optional<Revision> readable = stored.flatMap(loaded::get);
        boolean pending = task != null && task.addsOrRemoves();
        if (stored.isPresent() && readable.isEmpty() && !pending) {
            return placeholder(application, all).unknown(loaded.whyMissing(stored.get()));
        }
        Revision current = readable.orElse(Revision.NONE);
        Optional<Stored> last = state.revisions().stream().findFirst();
        Revision newest = last.flatMap(loaded::get).orElse(current);
        ApplicationStatus status = new StatusBuilder(
                        cluster, application, task, current, newest, ownsNamespace(release, all))
                .status(id(release, all), task == null ? dataProblems(cluster, state, current) : List.of());
        // The problems may quote secrets of the newest revision, which cannot be removed without reading it.
        Optional<String> unread = last.filter(one -> loaded.get(one).isEmpty()).map(loaded::whyMissing);
        if (unread.isEmpty()) {
            return status;
        }
        return status.problems().isEmpty() ? status.withoutWaitingFor() : status.unknown(unread.get());
    }

    private static boolean hasUnknownData(ClusterSnapshot cluster, Application application) {
        return !cluster.volumesKnown() && !application.claims().isEmpty();
    }

    private static List<Cause> dataProblems(ClusterSnapshot cluster, ReleaseState state, Revision current) {
        if (state.current().isEmpty() && hasUnknownData(cluster, state.application())) {
            return List.of(new Cause(
                    Cause.Rank.CANNOT_START,
                    "The volumes module is not running, so any kept volumes are not shown",
                    ApplicationRefusals.VOLUMES_UNAVAILABLE.fix()));
        }
        return cluster.volumes().stream()
                .filter(volume -> current.rendered().hasClaim(volume.claim()))
                .flatMap(volume -> volume.origin().stream())
                .filter(origin -> OriginOrder.isAhead(origin, state))
                .map(origin -> new Cause(
                        Cause.Rank.CANNOT_START,
                        "The data was written by " + origin.describe()
                                + ", but Kubernetes has returned to an earlier revision",
                        "Upgrade to " + origin.version() + ", which also applies the values that belong to the data."))
                .toList();
    }

    /**
     * Lists what Bowline has installed or is installing, for a node that cannot read the cluster.
     *
     * @param lastSeen further releases to list, which were installed when the cluster was last read
     */
    List<ApplicationStatus> withoutCluster(Set<ReleaseName> lastSeen, String why) {
        Map<ReleaseName, Application> listed = new TreeMap<>(ORDER);
        lastSeen.forEach(release -> listed.put(release, Application.of(clusterId, release)));
        for (Application application : records) {
            ReleaseName release = application.release();
            boolean installed = application.history().stream()
                    .anyMatch(done -> !done.revisions().isEmpty());
            if (installed || tasks.containsKey(release) || lastSeen.contains(release)) {
                listed.put(release, application);
            }
        }
        return listed.values().stream()
                .map(one -> placeholder(one, listed.keySet()).unknown(why))
                .toList();
    }

    private ApplicationStatus placeholder(Application application, Set<ReleaseName> all) {
        ReleaseName release = application.release();
        Task task = tasks.get(release);
        return new ApplicationStatus(
                id(release, all),
                release.name(),
                release.namespace(),
                "",
                "",
                "",
                0,
                Health.UNKNOWN,
                Optional.empty(),
                0,
                0,
                List.of(),
                List.of(),
                task == null ? "" : task.request().id(),
                task == null ? "" : task.activity(),
                application.lastFailure(),
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static boolean ownsNamespace(ReleaseName release, Set<ReleaseName> all) {
        long tenants = all.stream()
                .filter(one -> one.namespace().equals(release.namespace()))
                .count();
        return tenants == 1 && !SHARED_NAMESPACES.contains(release.namespace());
    }

    private static String id(ReleaseName release, Set<ReleaseName> all) {
        long namesakes =
                all.stream().filter(one -> one.name().equals(release.name())).count();
        return namesakes == 1 || release.name().equals(release.namespace()) ? release.name() : release.toString();
    }
}
