package org.bowline.site.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.operation.ApplyJob.Phase;
import org.bowline.site.plan.Baseline;
import org.bowline.site.plan.PlannedStep;
import org.bowline.site.plan.SiteHistory;
import org.bowline.site.targets.Comparison;
import org.bowline.site.targets.Target;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the steps of an {@link ApplyJob}. Each asks a module for its state first, so any of them can be repeated.
 *
 * @param patience how long a step waits before it reports what it is waiting for
 */
record ApplySteps(TargetSource source, SiteHistory history, Group group, Duration patience)
        implements StepAction<ApplyJob> {
    private static final Logger LOG = LoggerFactory.getLogger(ApplySteps.class);

    /** Reads the package of an operation. */
    interface TargetSource {
        List<Target> of(Run<ApplyJob> run) throws IOException;
    }

    @Override
    public Outcome<ApplyJob> perform(Run<ApplyJob> run, StepAttempt attempt) throws IOException {
        return switch (run.state().phase()) {
            case START -> start(run, attempt);
            case AWAIT -> await(run, attempt);
            case VERIFY -> verify(run, attempt);
            case RECORD -> record(run);
        };
    }

    private Outcome<ApplyJob> start(Run<ApplyJob> run, StepAttempt attempt) throws IOException {
        ApplyJob job = run.state();
        Target target = target(run);
        // A crash can lose the outcome of this phase after the change has begun. A user's change can also be running.
        if (target.compare().differs()) {
            if (target.changesOneAtATime()) {
                awaitIdle(target, attempt);
            }
            Comparison now = target.compare();
            if (now.differs()) {
                Optional<String> objection = job.current().objection(now, history.baseline(target));
                if (objection.isPresent()) {
                    return failed(job, objection.get());
                }
                attempt.check();
                target.start(job.current().approval(), run.actor());
            }
        }
        return Outcome.next(job.at(Phase.AWAIT));
    }

    private Outcome<ApplyJob> await(Run<ApplyJob> run, StepAttempt attempt) throws IOException {
        ApplyJob job = run.state();
        Target target = target(run);
        awaitIdle(target, attempt);
        Comparison now = target.compare();
        if (now.differs() || !now.lastFailure().isEmpty()) { // a change remains if its rollback has failed too
            return failed(
                    job, now.lastFailure().isEmpty() ? "The change was cancelled or reverted" : now.lastFailure());
        }
        Optional<String> problem = target.problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return Outcome.next(job.nextStep()).along(history.settle(target, Baseline.of(now)));
    }

    /** Without this, applying a package again would report success for a target that matches but does not work. */
    private Outcome<ApplyJob> verify(Run<ApplyJob> run, StepAttempt attempt) throws IOException {
        for (Target target : source.of(run)) {
            awaitIdle(target, attempt);
            if (target.compare().differs()) {
                return Outcome.failed(target.name() + " has changed since the plan, and no longer matches the package");
            }
            Optional<String> problem = target.problem();
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
        }
        return Outcome.next(run.state().at(Phase.RECORD));
    }

    /** Ends a long wait with a refusal, so that the operation shows the reason. Its next attempt waits again. */
    private void awaitIdle(Target target, StepAttempt attempt) throws IOException {
        long start = System.nanoTime();
        attempt.await(() -> {
            boolean busy = target.isBusy();
            if (busy && System.nanoTime() - start >= patience.toNanos()) {
                RefusedException.throwIf(target.awaited().map(what -> new Reason(SiteRefusals.WAITING, what)));
            }
            return !busy;
        });
    }

    private Outcome<ApplyJob> record(Run<ApplyJob> run) throws IOException {
        recordBaselines(run);
        SiteHistory.State site = history.state();
        return Outcome.finished(run.state())
                .along(history.replace(site, site.ended(run.progress().failure()), Actor.SYSTEM));
    }

    /** Covers the targets that needed no step. Without a baseline, a later plan only asks for one more consent. */
    private void recordBaselines(Run<ApplyJob> run) {
        Set<String> settled = run.state().steps().stream()
                .limit(run.state().index())
                .map(PlannedStep::target)
                .collect(Collectors.toSet());
        try {
            for (Target target : source.of(run)) {
                if (!settled.contains(target.id())) {
                    recordBaseline(target);
                }
            }
        } catch (IOException e) {
            LOG.info("The next site package may show some values of this one as local changes: {}", e.getMessage());
        }
    }

    private void recordBaseline(Target target) throws IOException {
        Comparison now = target.compare();
        if (!now.differs() && !Baseline.of(now).equals(history.baseline(target))) {
            group.commit(history.settle(target, Baseline.of(now)));
        }
    }

    private Target target(Run<ApplyJob> run) throws IOException {
        String id = run.state().current().target();
        return source.of(run).stream()
                .filter(target -> target.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IOException("This version of the site module does not know the step " + id));
    }

    private static Outcome<ApplyJob> failed(ApplyJob job, String reason) {
        return Outcome.failed("The step \"" + job.current().title() + "\" failed. " + reason);
    }
}
