package org.bowline.snapshots.state;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.ConditionWait;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.VolumeSnapshots;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The recent jobs of each namespace, in the group's state. Only the newest can be running. Thread-safe. */
@Component(service = {Jobs.class, Operations.class})
public final class Jobs implements Operations {
    private static final int HISTORY = 5;

    private record Stored(Job job, Instant changed) {}

    private record History(String cluster, List<Stored> jobs) {}

    private final Group group;
    private final KubernetesAccess kubernetes;
    private final Audit audit;
    private final Slice<History> slice;

    @Activate
    public Jobs(@Reference Group group, @Reference KubernetesAccess kubernetes, @Reference Audit audit) {
        this.group = group;
        this.kubernetes = kubernetes;
        this.audit = audit;
        slice = group.slice("volume-jobs", History.class);
    }

    private Stream<Stored> stored(Stream<Entry<History>> entries) {
        return entries.map(Entry::value)
                .filter(history -> kubernetes.clusterId().equals(Optional.of(history.cluster())))
                .flatMap(history -> history.jobs().stream());
    }

    /** Returns the jobs of the current cluster, with the newest of each namespace first. */
    public List<Job> all() {
        return stored(slice.all().values().stream()).map(Stored::job).toList();
    }

    public Optional<Job> find(String id) {
        return all().stream().filter(job -> job.id().equals(id)).findFirst();
    }

    public Optional<Job> running(String namespace) {
        return stored(slice.get(namespace).stream())
                .map(Stored::job)
                .filter(job -> !job.finished())
                .findFirst();
    }

    /**
     * Returns the failure of a job of the given type that ended within the given time, unless another one has followed.
     */
    public Optional<String> recentFailure(String namespace, Job.Type type, Duration within) {
        return stored(slice.get(namespace).stream())
                .filter(one -> one.job().type() == type)
                .findFirst()
                .filter(one ->
                        Duration.between(one.changed(), Instant.now()).abs().compareTo(within) < 0)
                .map(one -> one.job().failure())
                .filter(failure -> !failure.isEmpty());
    }

    /** @throws RefusedException {@code volumes-busy} */
    public void start(Job job) throws IOException {
        replace(null, job);
    }

    /** Commits the next state of a job, unless the running job differs from the expected one. */
    public void replace(@Nullable Job expected, Job next) throws IOException {
        String key = next.namespace();
        Optional<Entry<History>> entry = slice.get(key);
        if (!running(key).equals(Optional.ofNullable(expected))) {
            throw new RefusedException(
                    SnapshotRefusals.BUSY, running(key).orElse(next).title());
        }
        Stream<Stored> earlier = stored(entry.stream()).filter(one -> one.job().finished());
        History history = new History(
                kubernetes.clusterId().orElse(""),
                Stream.concat(Stream.of(new Stored(next, Instant.now())), earlier)
                        .limit(HISTORY)
                        .toList());
        Precondition unchanged = entry.map(one -> slice.unchanged(key, one)).orElse(slice.absent(key));
        group.commit(new Commit(List.of(slice.put(key, history)), List.of(unchanged), next.actor()));
        if (next.finished()) {
            boolean done = next.failure().isEmpty();
            audit.record(new AuditEvent(
                    next.actor(),
                    "volume." + next.type().name().toLowerCase(Locale.ROOT),
                    key,
                    done ? AuditEvent.Outcome.DONE : AuditEvent.Outcome.FAILED,
                    "",
                    next.title() + (done ? "" : " failed: " + next.failure())));
        }
    }

    /** Blocks until no job is running in a namespace. */
    public void awaitIdle(String namespace, VolumeSnapshots.Watcher watcher) throws IOException {
        try {
            while (!ConditionWait.until(group::watch, () -> running(namespace).isEmpty(), Duration.ofSeconds(1))) {
                RefusedException.throwIf(group.view().cannotChange(Instant.now()));
                watcher.check();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Blocks until a job has finished, and returns its failure. */
    public Optional<String> await(String id, String namespace, VolumeSnapshots.Watcher watcher) throws IOException {
        awaitIdle(namespace, watcher);
        return Optional.of(find(id).map(Job::failure).orElse("The cluster was deleted"))
                .filter(failure -> !failure.isEmpty());
    }

    @Override
    public List<Operation> operations() {
        return stored(slice.all().values().stream())
                .map(Jobs::operation)
                .sorted(Comparator.comparing(Operation::since).reversed())
                .toList();
    }

    private static Operation operation(Stored stored) {
        Job job = stored.job();
        Operation.Status ended = job.failure().isEmpty() ? Operation.Status.COMPLETED : Operation.Status.FAILED;
        Operation.Status status = job.finished() ? ended : Operation.Status.IN_PROGRESS;
        RefusalType failed = SnapshotRefusals.FAILED;
        return new Operation(
                job.id(),
                "volume",
                job.title(),
                status,
                job.since(),
                Optional.of(stored.changed()).filter(time -> job.finished()),
                List.of(new Operation.Step(Optional.empty(), job.activity(), status, stored.changed(), "")),
                Optional.of(new Reason(failed, job.failure()))
                        .filter(cause -> !cause.detail().isEmpty()),
                Optional.of("The claims keep their current volumes").filter(text -> isCancellable(job)));
    }

    public static boolean isCancellable(Job job) {
        return job.phase().compareTo(Job.Phase.SWITCHING) < 0;
    }

    /** Ends a job without changing any data. A job that has begun to stop pods lets them start again first. */
    public void fail(Job job, String reason) throws IOException {
        replace(job, job.with(job.phase() == Job.Phase.STOPPING ? Job.Phase.SWITCHING : Job.Phase.FINISHED, reason));
    }

    @Override
    public void cancel(String id, Actor actor) throws IOException {
        fail(
                find(id).filter(Jobs::isCancellable)
                        .orElseThrow(() -> new RefusedException(
                                Refusal.REQUEST_INVALID, "The operation can no longer be cancelled")),
                "Cancelled by " + actor.name());
    }

    @Override
    public Subscription watch(Runnable changed) {
        return group.watch(changed);
    }
}
