package org.bowline.applications.state;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.ReleaseName;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.VolumeSnapshots;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Takes and restores snapshots of an application's volumes, if the snapshots module is installed. Thread-safe; calls
 * block.
 */
@Component(service = ApplicationData.class)
public final class ApplicationData {
    private static final Duration POLL = Duration.ofMillis(500);

    private final KubernetesAccess kubernetes;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable VolumeSnapshots snapshots;

    @Activate
    public ApplicationData(@Reference KubernetesAccess kubernetes) {
        this.kubernetes = kubernetes;
    }

    private VolumeSnapshots snapshots() throws RefusedException {
        return Optional.ofNullable(snapshots)
                .orElseThrow(() -> new RefusedException(Refusal.STARTING, "The snapshots module is not running"));
    }

    /** Returns whether an upgrade starts with a snapshot. */
    public boolean isCovered(ReleaseName release) throws IOException {
        return snapshots != null && snapshots().covers(release.namespace());
    }

    /** Takes the snapshot of an upgrade, and returns why that failed. */
    public Optional<String> snapshot(ReleaseName release, Request request, Helm.Watcher watcher) throws IOException {
        return snapshots()
                .take(request.snapshot(), release.namespace(), request.actor(), watcher::check)
                .map(failure -> "The snapshot before the upgrade failed. " + failure
                        + ". To upgrade without one, exclude the namespace from snapshots");
    }

    /** Stops the restore of a failed rollback, and returns whether the data had already been restored. */
    public boolean cancelRestore(ReleaseName release, Request request, Helm.Watcher watcher) throws IOException {
        return request.restoresData() && snapshots().cancelRestore(request.id(), release.namespace(), watcher::check);
    }

    /** Only the chart's own claims are restored, because another application may share the namespace. */
    private static Predicate<String> claims(Application application) {
        return claim -> Rendered.match(application.claims(), claim).isPresent();
    }

    public List<String> describeRestore(Application application, String snapshot) throws IOException {
        return snapshots().describeRestore(application.release().namespace(), snapshot, claims(application));
    }

    /**
     * Restores the snapshot of a rollback, and returns why that failed. The workloads are deleted first, so that the
     * newer version cannot migrate the restored data again. Helm creates them again.
     */
    public Optional<String> restore(Application application, Rendered current, Request request, Helm.Watcher watcher)
            throws IOException {
        VolumeSnapshots service = snapshots();
        List<String> paths = new ArrayList<>();
        for (Rendered.Resource one : current.resources()) {
            if (one.isWorkload()) {
                String path = "/apis/apps/v1/namespaces/%s/%ss/%s"
                        .formatted(one.namespace(), one.kind().toLowerCase(Locale.ROOT), one.name());
                // A StatefulSet may own its claims, which must stay. The restore stops its pods.
                kubernetes
                        .client()
                        .delete(path + "?propagationPolicy=" + (one.claims().isEmpty() ? "Foreground" : "Orphan"));
                paths.add(path);
            }
        }
        long deadline =
                System.nanoTime() + Duration.ofSeconds(request.timeoutSeconds()).toNanos();
        for (String path : paths) {
            while (!kubernetes.client().get(path).isMissingNode()) {
                watcher.check();
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException();
                }
                if (System.nanoTime() - deadline > 0) {
                    return Optional.of("The application's pods did not stop in time");
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
        return service.restore(
                request.id(),
                application.release().namespace(),
                request.snapshot(),
                claims(application),
                request.actor(),
                watcher::check);
    }
}
