package org.bowline.site.operation;

import java.io.IOException;
import java.time.Duration;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.operation.OperationType;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.operation.ApplyJob.Phase;
import org.bowline.site.targets.Targets;

/** The deadlines and retries of an {@link ApplyJob}. The modules have their own, so these only back them up. */
record ApplyRules(Audit audit) implements OperationType<ApplyJob> {
    static final String KIND = "site";

    private static final Duration START_TIMEOUT = Duration.ofHours(2);
    private static final Duration AWAIT_TIMEOUT = Duration.ofHours(24); // the first backup can have terabytes
    private static final int START_ATTEMPTS = 6; // half a minute, in which a new cluster completes its own objects
    private static final int AWAIT_ATTEMPTS = 20; // three minutes, in which a node recovers from a power cut
    private static final String CANCELLING =
            "No further step starts. A change that has begun continues as its own operation";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public String title(Run<ApplyJob> run) {
        return run.state().title();
    }

    /** Both phases of a step have the same title, so that users see them as one. */
    @Override
    public Step<ApplyJob> step(Run<ApplyJob> run) {
        ApplyJob job = run.state();
        if (job.phase() == Phase.RECORD) {
            return new Step<ApplyJob>("Record the result", Duration.ofMinutes(10)).neverGiveUp();
        }
        boolean starts = job.phase() == Phase.START;
        String title = job.phase() == Phase.VERIFY
                ? "Check the whole site"
                : job.current().title();
        return new Step<ApplyJob>(title, starts ? START_TIMEOUT : AWAIT_TIMEOUT)
                .withMaxAttempts(starts ? START_ATTEMPTS : AWAIT_ATTEMPTS)
                .cancellable(CANCELLING)
                .onFailure(job.at(Phase.RECORD));
    }

    @Override
    public RefusalType busy() {
        return SiteRefusals.BUSY;
    }

    @Override
    public RefusalType failed() {
        return SiteRefusals.FAILED;
    }

    /** After a power cut, the other hosts and the Kubernetes API return at their own pace. */
    @Override
    public boolean isWaiting(IOException error) {
        return error instanceof RefusedException refused
                && (Targets.isTemporary(refused.reason()) || refused.reason().is(Refusal.PEER_UNREACHABLE));
    }

    @Override
    public void onFinished(Run<ApplyJob> run) {
        String failure = run.progress().failure();
        audit.record(
                failure.isEmpty()
                        ? AuditEvent.done(run.actor(), "site.apply", run.id(), title(run))
                        : AuditEvent.failed(
                                run.actor(), "site.apply", run.id(), new RefusedException(failed(), failure)));
    }
}
