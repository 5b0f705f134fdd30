package org.bowline.applications.state;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.StepAttempt;
import org.bowline.volumes.api.Volumes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Manages an application's volumes through the volumes module, which may be restarting. Thread-safe; the steps block.
 */
@Component(service = ApplicationData.class)
public final class ApplicationData {
    private final AtomicReference<@Nullable Volumes> service = new AtomicReference<>();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void bindVolumes(Volumes added) {
        service.set(added);
    }

    public void unbindVolumes(Volumes removed) {
        service.compareAndSet(removed, null);
    }

    /** Returns the current volumes, or empty while the module is stopped. Use this only for display. */
    public Optional<List<Volumes.Volume>> knownVolumes() {
        return Optional.ofNullable(service.get()).map(Volumes::current);
    }

    /** Returns the {@link Volumes#interruptedClaims} of several namespaces, for display. Does not block. */
    public Map<String, String> knownInterruptions(Collection<String> namespaces) {
        Map<String, String> titles = new HashMap<>();
        Volumes volumes = service.get();
        if (volumes != null) {
            namespaces.forEach(namespace -> titles.putAll(volumes.interruptedClaims(namespace)));
        }
        return titles;
    }

    /** Returns the volumes module's service, or refuses with {@code application-volumes-unavailable}. */
    public Volumes requireVolumes() throws RefusedException {
        return Optional.ofNullable(service.get())
                .orElseThrow(() -> new RefusedException(
                        ApplicationRefusals.VOLUMES_UNAVAILABLE, "The volumes module is not running"));
    }

    /** Performs {@link Phase#SNAPSHOT}. */
    public Outcome<Task> snapshot(Task task, StepAttempt attempt) throws IOException {
        Request request = task.request();
        Optional<String> failure =
                requireVolumes().take(request.snapshot(), task.release().namespace(), request.actor(), attempt::check);
        if (failure.isPresent()) {
            return Outcome.failed("The snapshot before the upgrade failed. " + failure.get()
                    + ". To upgrade without one, exclude the namespace from snapshots");
        }
        return Outcome.next(task.at(Phase.APPLY));
    }

    /** See {@link Volumes#runningReplacement}. */
    public List<String> runningReplacements(Application application) throws RefusedException {
        Volumes volumes = requireVolumes();
        return application.claimNamespaces().stream()
                .flatMap(namespace -> volumes.runningReplacement(namespace).stream())
                .toList();
    }

    /** Only the chart's own claims are restored, because another application may share the namespace. */
    public Volumes.Restore planRestore(Application application, String snapshot) throws IOException {
        return requireVolumes()
                .planRestore(
                        application.release().namespace(),
                        snapshot,
                        claim -> Rendered.match(application.claims(), claim).isPresent());
    }

    /** Performs {@link Phase#RESTORE}. */
    public Outcome<Task> restore(Task task, StepAttempt attempt) throws IOException {
        Request request = task.request();
        Optional<String> failure = requireVolumes()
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
        return requireVolumes()
                .cancelRestore(task.request().id(), task.release().namespace(), attempt::check);
    }
}
