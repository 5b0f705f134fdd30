package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.Progress;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Plans and starts restores and moves. Thread-safe. Calls block on the API server and on the group's commit. */
@Component(service = Replacements.class)
public final class Replacements {
    /** An automatic job that has failed is not repeated sooner, because each attempt can stop the pods. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(10);

    private final KubernetesAccess kubernetes;
    private final ClusterReader reader;
    private final Jobs jobs;

    /** A job that has not been started, and its description. */
    public record Prepared(Job job, Plan plan) {}

    @Activate
    public Replacements(@Reference KubernetesAccess kubernetes, @Reference ClusterReader reader, @Reference Jobs jobs) {
        this.kubernetes = kubernetes;
        this.reader = reader;
        this.jobs = jobs;
    }

    /**
     * Decides what a request would do, without changing anything.
     *
     * @throws RefusedException {@code NOT_FOUND}, or one of the {@link SnapshotRefusals}
     */
    public Prepared prepare(Replacement request) throws IOException {
        jobs.requireNoApplicationChange(request.namespace());
        Prepared prepared = prepareUnchecked(request);
        return new Prepared(prepared.job(), originCheck().describe(prepared.job(), prepared.plan()));
    }

    private OriginCheck originCheck() throws IOException {
        return new OriginCheck(jobs, reader.cached().snapshots());
    }

    /** Like {@link #prepare}, for an application's own operation, which also applies the version of the data. */
    public Prepared prepareUnchecked(Replacement request) throws IOException {
        jobs.requireIdle(request.namespace());
        VolumePlanner.Decision decision = VolumePlanner.plan(
                request, reader.live(), reader.freshState().pods().in(request.namespace()), Instant.now());
        List<Job.Item> items = new ArrayList<>();
        for (VolumePlanner.Transfer transfer : decision.transfers()) {
            items.add(ClaimSwitch.prepare(
                    kubernetes.api(), transfer.from(), transfer.from().claim(), transfer.to(), transfer.snapshot()));
        }
        return new Prepared(Job.replace(request.type(), request.namespace(), items), decision.plan());
    }

    /**
     * Starts a job, which continues in the background.
     *
     * @throws RefusedException like {@link #prepare}, or {@code PLAN_CHANGED}
     */
    public Run<Job> start(Replacement request, Approval approval, Actor actor) throws IOException {
        Prepared prepared = prepare(request);
        approval.check(prepared.plan());
        return jobs.start(Jobs.newId(), prepared.job(), actor);
    }

    /** Starts a job that no user has requested, or refuses with the recent failure of the last job of its type. */
    void startAutomatically(Job.Type type, String namespace, Predicate<Source> volumes) throws IOException {
        Optional<Run<Job>> last = jobs.history(namespace).stream()
                .filter(run -> run.state().type() == type)
                .findFirst();
        if (last.isPresent() && last.get().failed()) {
            Progress progress = last.get().progress();
            if (Duration.between(progress.changed(), Instant.now()).abs().compareTo(RETRY_DELAY) < 0) {
                throw new RefusedException(SnapshotRefusals.FAILED, progress.failure());
            }
        }
        Prepared prepared = prepare(new Replacement(type, namespace, volumes, "", ""));
        Approval.ANY.check(prepared.plan());
        originCheck().requireMatch(prepared.job());
        jobs.start(Jobs.newId(), prepared.job(), Actor.SYSTEM);
    }
}
