package org.bowline.volumes.state;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.ConditionWait;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.operation.Operations;
import org.bowline.api.peers.Presence;
import org.bowline.base.operation.GroupRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.VolumeUser;
import org.bowline.volumes.api.Volumes.Watcher;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The recent jobs of each namespace, in the group's state. Only the newest can be running. Thread-safe. */
@Component(service = {Jobs.class, Operations.class})
public final class Jobs extends OperationLog<Job> {
    static final String KIND = "volume";

    private final Group group;
    private final ReadyVoters voters;
    private final AtomicReference<@Nullable VolumeUser> user = new AtomicReference<>();

    @Activate
    public Jobs(
            @Reference Group group,
            @Reference Presence presence,
            @Reference KubernetesAccess kubernetes,
            @Reference Audit audit) {
        this(group, new JobRules(audit), kubernetes, new ReadyVoters(group, presence, KIND));
    }

    private Jobs(Group group, JobRules rules, KubernetesAccess kubernetes, ReadyVoters voters) {
        super(rules, new GroupRunStore<>(group, "volume-jobs", Job.class, kubernetes::clusterId), voters);
        this.group = group;
        this.voters = voters;
    }

    /** Returns the claims that running jobs give another volume. */
    public Set<String> busyClaims() {
        return unfinished().stream()
                .filter(job -> job.phase() != Job.Phase.STARTING)
                .flatMap(job -> job.claims().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether the job may have continued in a part of the log that a takeover has lost. */
    public boolean precedesTakeover(Job job) {
        return !job.group().equals(group.view().id());
    }

    /** Returns the nodes that can run jobs. The first of them also runs the schedule. */
    public ReadyVoters voters() {
        return voters;
    }

    /** Sets the module that changes applications. The caller closes the subscription. */
    public Subscription register(VolumeUser added) {
        user.set(added);
        return () -> user.compareAndSet(added, null);
    }

    public Optional<VolumeUser> user() {
        return Optional.ofNullable(user.get());
    }

    /** Returns the title of a running operation on an application that uses the namespace. */
    public Optional<String> applicationChange(String namespace) {
        return user().flatMap(one -> one.runningOperations(namespace).stream().findFirst());
    }

    /** @throws RefusedException {@link SnapshotRefusals#BUSY} during an {@link #applicationChange} */
    public void requireNoApplicationChange(String namespace) throws RefusedException {
        RefusedException.throwIf(applicationChange(namespace).map(title -> new Reason(SnapshotRefusals.BUSY, title)));
    }

    /** Returns an {@link #applicationChange} that began together with a replacement, which must then yield to it. */
    public Optional<String> concurrentChange(Run<Job> run) {
        Job job = run.state();
        boolean partOfChange = !run.id().startsWith(KIND + "-");
        boolean mustYield = !partOfChange && job.phase() == Job.Phase.COPYING;
        return mustYield ? applicationChange(job.namespace()) : Optional.empty();
    }

    public static String newId() {
        return KIND + "-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
    }

    /**
     * Starts a job on this node. Blocks on the group's commit.
     *
     * @throws RefusedException {@link SnapshotRefusals#BUSY}
     */
    public Run<Job> start(String id, Job job, Actor actor) throws IOException {
        Run<Job> run = Run.of(
                id,
                job.namespace(),
                actor,
                voters.self(),
                job.startedIn(group.view().id()));
        start(run);
        return run;
    }

    /** Returns the running jobs of all namespaces. */
    public List<Job> unfinished() {
        return all().stream().filter(run -> !run.finished()).map(Run::state).toList();
    }

    /** @throws RefusedException {@link SnapshotRefusals#BUSY} if a job is running in the namespace */
    public void requireIdle(String namespace) throws RefusedException {
        Optional<Run<Job>> running = running(namespace);
        if (running.isPresent()) {
            throw new RefusedException(
                    SnapshotRefusals.BUSY, running.get().state().title());
        }
    }

    /** Blocks until no job is running in a namespace, the watcher throws, or the quorum is lost. */
    public void awaitIdle(String namespace, Watcher watcher) throws IOException {
        await(() -> running(namespace).isEmpty(), watcher);
    }

    private void await(BooleanSupplier condition, Watcher watcher) throws IOException {
        try {
            while (!ConditionWait.until(group::watch, condition, Duration.ofSeconds(1))) {
                RefusedException.throwIf(group.view().cannotChange(Instant.now()));
                watcher.check();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /**
     * Blocks until a job has finished.
     *
     * @throws RefusedException {@link SnapshotRefusals#FAILED} if it has failed
     */
    public void awaitSuccess(String id, String namespace, Watcher watcher) throws IOException {
        await(() -> running(namespace).filter(run -> run.id().equals(id)).isEmpty(), watcher);
        Run<Job> run =
                find(id).orElseThrow(() -> new RefusedException(SnapshotRefusals.FAILED, "The cluster was deleted"));
        if (run.failed()) {
            throw new RefusedException(SnapshotRefusals.FAILED, run.progress().failure());
        }
    }
}
