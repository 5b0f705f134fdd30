package org.bowline.applications.state;

import java.time.Duration;
import org.bowline.api.RefusalType;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.operation.OperationType;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;

/** The deadline of each {@link Phase}, and what follows its failure. */
record TaskType(Audit audit) implements OperationType<Task> {
    static final String KIND = "application";

    private static final int MAX_ATTEMPTS = 10;
    private static final Duration API_TIME = Duration.ofMinutes(2);
    private static final Duration DATA_TIME = Duration.ofHours(24); // the volumes module has its own deadlines too

    /** About 15 minutes. The fault that failed the operation often lasts, and giving up can leave no workloads. */
    private static final int MAX_REVERT_ATTEMPTS = 100;

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public String title(Run<Task> run) {
        return run.state().title();
    }

    @Override
    public Step<Task> step(Run<Task> run) {
        Task task = run.state();
        Duration timeout = task.request().timeout();
        Duration helmTime = Helm.limit(timeout).plus(API_TIME);
        Duration revertTime = helmTime.plus(timeout); // includes the wait for the pods
        return switch (task.phase()) {
            case SNAPSHOT, RESTORE -> revertible(task, DATA_TIME);
            case STOP -> revertible(task, timeout);
            case APPLY -> revertible(task, helmTime);
            case VERIFY -> revertible(task, timeout.plus(API_TIME));
            case REVERT ->
                irreversible(task, task.request().restoresData() ? revertTime.plus(DATA_TIME) : revertTime)
                        .withMaxAttempts(MAX_REVERT_ATTEMPTS);
            case UNINSTALL -> irreversible(task, helmTime);
            case SWITCH ->
                irreversible(task, timeout.multipliedBy(2).plus(API_TIME)) // replaced pods extend the timeout
                        .cancellable("Stops waiting for the pods, and does not undo the change");
            case ERASE -> irreversible(task, DATA_TIME);
            case RECORD -> new Step<Task>(task.activity(), API_TIME).neverGiveUp();
        };
    }

    private static Step<Task> revertible(Task task, Duration deadline) {
        String undo = task.request().stopped() ? "stops the application again" : "rolls the change back";
        return limited(task, deadline).onFailure(task.at(Phase.REVERT)).cancellable("Stops Helm, and " + undo);
    }

    private static Step<Task> irreversible(Task task, Duration deadline) {
        return limited(task, deadline).onFailure(task.at(Phase.RECORD));
    }

    private static Step<Task> limited(Task task, Duration deadline) {
        return new Step<Task>(task.activity(), deadline).withMaxAttempts(MAX_ATTEMPTS);
    }

    @Override
    public RefusalType busy() {
        return ApplicationRefusals.BUSY;
    }

    @Override
    public RefusalType failed() {
        return ApplicationRefusals.FAILED;
    }

    @Override
    public void onFinished(Run<Task> run) {
        Task task = run.state();
        audit.record(new AuditEvent(
                run.actor(),
                "application." + task.request().action().label(),
                task.release().name(),
                run.failed() ? AuditEvent.Outcome.FAILED : AuditEvent.Outcome.DONE,
                "",
                run.failed() ? task.title() + " failed: " + run.progress().failure() : task.title()));
    }
}
