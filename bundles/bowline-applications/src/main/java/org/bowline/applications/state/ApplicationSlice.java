package org.bowline.applications.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The slice {@code applications}, keyed by {@link ReleaseName}. An operation writes its application's record when it
 * starts and when it ends, so a precondition on the record also detects those two events.
 *
 * <p>Thread-safe. Only {@link #replaceIdle} blocks, on the commit.
 */
@Component(service = {ApplicationSlice.class, ContentUser.class})
public final class ApplicationSlice implements ContentUser {
    private final Group group;
    private final KubernetesAccess kubernetes;
    private final ApplicationOperations operations;
    private final Slice<Application> slice;

    @Activate
    public ApplicationSlice(
            @Reference Group group,
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationOperations operations) {
        this.group = group;
        this.kubernetes = kubernetes;
        this.operations = operations;
        slice = group.slice("applications", Application.class);
    }

    /** Returns the applications of the current cluster. */
    public List<Application> all() {
        return slice.all().values().stream()
                .map(Entry::value)
                .filter(inCurrentCluster())
                .toList();
    }

    /** Returns the applications of deleted clusters. */
    public List<Application> orphans() {
        return slice.all().values().stream()
                .map(Entry::value)
                .filter(inCurrentCluster().negate())
                .toList();
    }

    private Predicate<Application> inCurrentCluster() {
        Optional<String> current = kubernetes.clusterId();
        return application -> current.equals(Optional.of(application.cluster()));
    }

    /** Returns an application's record, which is empty if Bowline has never changed that release. */
    public Application get(ReleaseName release) {
        return slice.get(release.toString())
                .map(Entry::value)
                .filter(inCurrentCluster())
                .orElseGet(() -> Application.of(kubernetes.clusterId().orElse(""), release));
    }

    /**
     * Returns a commit that replaces a record, or removes it if {@code next} is null.
     *
     * @throws RefusedException {@code application-busy} if the record is no longer equal to {@code expected}
     */
    public Commit replacement(Application expected, @Nullable Application next, Actor actor) throws RefusedException {
        String key = expected.release().toString();
        Optional<Entry<Application>> entry = slice.get(key);
        boolean isStored = entry.map(Entry::value).equals(Optional.of(expected));
        if (!isStored && !get(expected.release()).equals(expected)) {
            throw busy(expected.release());
        }
        Precondition unchanged = entry.isPresent() ? slice.unchanged(key, entry.get()) : slice.absent(key);
        Change change = next == null ? slice.remove(key) : slice.put(key, next);
        return new Commit(List.of(change), List.of(unchanged), actor);
    }

    /** Commits a {@link #replacement}, and also refuses if an operation is running on the application. */
    public void replaceIdle(Application expected, @Nullable Application next) throws IOException {
        Commit commit = replacement(expected, next, Actor.SYSTEM); // first, so that a later start fails the commit
        if (operations.task(expected.release()).isPresent()) {
            throw busy(expected.release());
        }
        group.commit(commit);
    }

    static RefusedException busy(ReleaseName release) {
        return new RefusedException(
                ApplicationRefusals.BUSY, "Someone else changed " + release.name() + " at the same time");
    }

    /** Protects the package that each application runs, and the one that it is changing to. */
    @Override
    public Needs needs() {
        List<Precondition> unchanged = new ArrayList<>();
        slice.all().forEach((key, entry) -> unchanged.add(slice.unchanged(key, entry)));
        Map<ReleaseName, Task> tasks = operations.tasks();
        Map<Digest, String> users = new HashMap<>();
        for (Application application : all()) {
            String user = "the application " + application.release().name();
            application.installedPackage().ifPresent(id -> users.put(id, user));
            Optional.ofNullable(tasks.get(application.release()))
                    .map(task -> task.request().source())
                    .ifPresent(id -> users.put(id, user));
        }
        return new Needs(users, unchanged);
    }
}
