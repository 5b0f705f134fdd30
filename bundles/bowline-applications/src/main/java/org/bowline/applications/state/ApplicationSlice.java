package org.bowline.applications.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The slice {@code applications}, keyed by {@link ReleaseName}. Thread-safe. Only changes block, on the commit. */
@Component(service = {ApplicationSlice.class, Operations.class, ContentUser.class})
public final class ApplicationSlice implements Operations, ContentUser {
    private final Group group;
    private final KubernetesAccess kubernetes;
    private final Audit audit;
    private final Slice<Application> slice;

    @Activate
    public ApplicationSlice(@Reference Group group, @Reference KubernetesAccess kubernetes, @Reference Audit audit) {
        this.group = group;
        this.kubernetes = kubernetes;
        this.audit = audit;
        slice = group.slice("applications", Application.class);
    }

    /** Returns the applications of the current cluster. */
    public List<Application> all() {
        return slice.all().values().stream()
                .map(Entry::value)
                .filter(this::isCurrent)
                .toList();
    }

    /** Returns the applications of deleted clusters. */
    public List<Application> orphans() {
        return slice.all().values().stream()
                .map(Entry::value)
                .filter(one -> !isCurrent(one))
                .toList();
    }

    private boolean isCurrent(Application application) {
        return kubernetes.clusterId().equals(Optional.of(application.cluster()));
    }

    /** Returns an application's record, which is empty if Bowline has never changed that release. */
    public Application get(ReleaseName release) {
        return slice.get(release.toString())
                .map(Entry::value)
                .filter(this::isCurrent)
                .orElseGet(() -> Application.of(kubernetes.clusterId().orElse(""), release));
    }

    /**
     * Replaces a record, or removes it if {@code next} is null.
     *
     * @throws RefusedException {@code application-busy} if the record is no longer equal to {@code expected}
     */
    public void replace(Application expected, @Nullable Application next, Actor actor) throws IOException {
        String key = expected.release().toString();
        Optional<Entry<Application>> entry = slice.get(key);
        if (!get(expected.release()).equals(expected)
                && !entry.map(Entry::value).equals(Optional.of(expected))) {
            throw busy(expected);
        }
        Precondition unchanged = entry.map(one -> slice.unchanged(key, one)).orElse(slice.absent(key));
        try {
            group.commit(new Commit(
                    List.of(next == null ? slice.remove(key) : slice.put(key, next)), List.of(unchanged), actor));
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.STALE_REVISION ? busy(expected) : e;
        }
    }

    private static RefusedException busy(Application application) {
        return new RefusedException(
                ApplicationRefusals.BUSY,
                "Someone else changed " + application.release().name() + " at the same time");
    }

    @Override
    public List<Operation> operations() {
        return all().stream()
                .flatMap(application -> Stream.concat(
                        Stream.ofNullable(application.running())
                                .map(running -> operation(application.release(), running)),
                        application.history().stream()
                                .limit(5)
                                .map(finished -> operation(application.release(), finished))))
                .sorted(Comparator.comparing(Operation::since).reversed())
                .toList();
    }

    private Operation operation(ReleaseName release, Application.Running running) {
        Request request = running.request();
        Operation.Step step = new Operation.Step(
                Optional.of(running.runner()),
                running.activity(),
                Operation.Status.IN_PROGRESS,
                request.startedAt(),
                "Helm is running on " + group.view().name(running.runner()));
        return new Operation(
                request.id(),
                "application",
                request.title(release),
                Operation.Status.IN_PROGRESS,
                request.startedAt(),
                Optional.empty(),
                List.of(step),
                cause(running.failure()),
                isCancellable(running) ? Optional.of("Stops Helm, and rolls the change back") : Optional.empty());
    }

    private static Operation operation(ReleaseName release, Application.Finished finished) {
        Request request = finished.request();
        return new Operation(
                request.id(),
                "application",
                request.title(release),
                finished.failure().isEmpty() ? Operation.Status.COMPLETED : Operation.Status.FAILED,
                request.startedAt(),
                Optional.of(finished.endedAt()),
                List.of(),
                cause(finished.failure()),
                Optional.empty());
    }

    private static Optional<Reason> cause(String failure) {
        return failure.isEmpty() ? Optional.empty() : Optional.of(new Reason(ApplicationRefusals.FAILED, failure));
    }

    private static boolean isCancellable(Application.Running running) {
        return running.failure().isEmpty() && running.request().action() != Action.UNINSTALL;
    }

    @Override
    public void cancel(String id, Actor actor) throws IOException {
        for (Application application : all()) {
            Application.Running running = application.running();
            if (running != null && running.request().id().equals(id) && isCancellable(running)) {
                Application next = application.with(new Application.Running(
                        running.request(), running.runner(), 0, "Cancelled by " + actor.name()));
                audit.run(
                        actor,
                        "application.cancel",
                        application.release().name(),
                        running.request().title(application.release()),
                        () -> replace(application, next, actor));
                return;
            }
        }
        throw new RefusedException(ApplicationRefusals.BUSY, "The operation " + id + " can no longer be cancelled");
    }

    @Override
    public Subscription watch(Runnable changed) {
        return group.watch(changed);
    }

    /** Protects the package that each application runs, and the one that it is changing to. */
    @Override
    public Needs needs() {
        Map<Digest, String> users = new HashMap<>();
        List<Precondition> unchanged = new ArrayList<>();
        slice.all().forEach((key, entry) -> {
            unchanged.add(slice.unchanged(key, entry));
            Application application = entry.value();
            if (isCurrent(application)) {
                application
                        .neededPackages()
                        .forEach(id -> users.put(
                                id, "the application " + application.release().name()));
            }
        });
        return new Needs(users, unchanged);
    }
}
