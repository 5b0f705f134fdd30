package org.bowline.volumes.state;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.operation.OperationType;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;

/** The deadlines of a job's phases, and what follows their failure. */
record JobRules(Audit audit) implements OperationType<Job> {
    private static final Duration COPY_DEADLINE = Duration.ofHours(12);
    private static final Duration STOP_DEADLINE = Duration.ofHours(1);
    private static final Duration BIND_DEADLINE = Duration.ofMinutes(2);
    private static final Duration START_DEADLINE = Duration.ofMinutes(5);
    private static final int MAX_ATTEMPTS = 25; // over 3 minutes, which lets an agent restart
    private static final Set<String> OUTAGES = Set.of(
            SnapshotRefusals.STALE.code(), KubernetesRefusals.UNAVAILABLE.code(), KubernetesRefusals.CACHE_FULL.code());

    @Override
    public String kind() {
        return Jobs.KIND;
    }

    @Override
    public String title(Run<Job> run) {
        return run.state().title();
    }

    @Override
    public Step<Job> step(Run<Job> run) {
        Job job = run.state();
        return switch (job.phase()) {
            case SNAPSHOTTING, COPYING -> cancellable(job, COPY_DEADLINE);
            case STOPPING -> cancellable(job, STOP_DEADLINE).onFailure(job.in(Job.Phase.REVERTING));
            case FINALISING -> cancellable(job, COPY_DEADLINE).onFailure(job.in(Job.Phase.REVERTING));
            // Only the step knows when it can give up without leaving a claim deleted.
            case SWITCHING, REVERTING -> new Step<Job>(job.activity(), BIND_DEADLINE).neverGiveUp();
            case STARTING ->
                new Step<Job>(job.activity(), START_DEADLINE).cancellable("The claims keep their new volumes");
        };
    }

    private static Step<Job> cancellable(Job job, Duration deadline) {
        return new Step<Job>(job.activity(), deadline)
                .withMaxAttempts(MAX_ATTEMPTS)
                .cancellable("The claims keep their current volumes");
    }

    @Override
    public RefusalType busy() {
        return SnapshotRefusals.BUSY;
    }

    @Override
    public RefusalType failed() {
        return SnapshotRefusals.FAILED;
    }

    @Override
    public boolean isPermanent(IOException error) {
        return SnapshotRefusals.isFinal(error)
                || (error instanceof RefusedException refused
                        && refused.refusal().equals(SnapshotRefusals.REJECTED));
    }

    @Override
    public boolean isWaiting(IOException error) {
        return error instanceof RefusedException refused
                && OUTAGES.contains(refused.reason().code());
    }

    @Override
    public void onFinished(Run<Job> run) {
        String action = "volume." + run.state().type().name().toLowerCase(Locale.ROOT);
        AuditEvent.Outcome outcome = run.failed() ? AuditEvent.Outcome.FAILED : AuditEvent.Outcome.DONE;
        String detail = run.failed() ? title(run) + " failed: " + run.progress().failure() : title(run);
        audit.record(new AuditEvent(run.actor(), action, run.subject(), outcome, "", detail));
    }
}
