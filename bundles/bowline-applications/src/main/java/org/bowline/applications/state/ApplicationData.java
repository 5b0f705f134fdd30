package org.bowline.applications.state;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.ReleaseName;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.VolumeSnapshots;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Takes and restores snapshots of an application's volumes through the volumes module, which may be restarting.
 * Thread-safe; calls block.
 */
@Component(service = ApplicationData.class)
public final class ApplicationData {
    private final AtomicReference<@Nullable VolumeSnapshots> service = new AtomicReference<>();

    /** Whether a snapshot of a namespace can be taken now. */
    public enum Coverage {
        COVERED,
        /** The namespace is excluded, or uses no local volume. */
        NOT_COVERED,
        MODULE_STOPPED
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void bindSnapshots(VolumeSnapshots added) {
        service.set(added);
    }

    public void unbindSnapshots(VolumeSnapshots removed) {
        service.compareAndSet(removed, null);
    }

    /** Returns whether the volumes module is running. */
    public boolean isAvailable() {
        return service.get() != null;
    }

    /** Returns the volumes module's service, or refuses with {@code STARTING}. */
    public VolumeSnapshots requireSnapshots() throws RefusedException {
        return Optional.ofNullable(service.get())
                .orElseThrow(() -> new RefusedException(Refusal.STARTING, "The volumes module is not running"));
    }

    /** Returns whether an upgrade starts with a snapshot, or why it does not. */
    public Coverage coverage(ReleaseName release) throws IOException {
        VolumeSnapshots snapshots = service.get();
        if (snapshots == null) {
            return Coverage.MODULE_STOPPED;
        }
        return snapshots.covers(release.namespace()) ? Coverage.COVERED : Coverage.NOT_COVERED;
    }

    /** Performs {@link Phase#SNAPSHOT}. */
    public Outcome<Task> snapshot(Task task, StepAttempt attempt) throws IOException {
        Request request = task.request();
        Optional<String> failure = requireSnapshots()
                .take(request.snapshot(), task.release().namespace(), request.actor(), attempt::check);
        if (failure.isPresent()) {
            return Outcome.failed("The snapshot before the upgrade failed. " + failure.get()
                    + ". To upgrade without one, exclude the namespace from snapshots");
        }
        return Outcome.next(task.at(Phase.APPLY));
    }

    public VolumeSnapshots.Restore planRestore(Application application, String snapshot) throws IOException {
        return requireSnapshots().planRestore(application.release().namespace(), snapshot, claims(application));
    }

    /** Performs {@link Phase#RESTORE}. */
    public Outcome<Task> restore(Task task, StepAttempt attempt) throws IOException {
        Request request = task.request();
        Optional<String> failure = requireSnapshots()
                .restore(
                        request.id(),
                        task.release().namespace(),
                        request.snapshot(),
                        request.restoreTargets(),
                        request.actor(),
                        attempt::check);
        return failure.isPresent() ? Outcome.failed(failure.get()) : Outcome.next(task.at(Phase.APPLY));
    }

    /** Stops the restore of a failed rollback, and returns whether the data had already been restored. */
    public boolean cancelRestore(Task task, StepAttempt attempt) throws IOException {
        return requireSnapshots()
                .cancelRestore(task.request().id(), task.release().namespace(), attempt::check);
    }

    /** Only the chart's own claims are restored, because another application may share the namespace. */
    private static Predicate<String> claims(Application application) {
        return claim -> Rendered.match(application.claims(), claim).isPresent();
    }
}
