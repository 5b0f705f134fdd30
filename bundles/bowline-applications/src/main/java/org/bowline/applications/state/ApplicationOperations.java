package org.bowline.applications.state;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.operation.Operations;
import org.bowline.api.peers.Presence;
import org.bowline.applications.model.ReleaseName;
import org.bowline.base.operation.GroupRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.RunStore;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The running and recent operations, in the slice {@code application-operations}. See {@link OperationLog}. */
@Component(service = {ApplicationOperations.class, Operations.class})
public final class ApplicationOperations extends OperationLog<Task> {
    private final ReadyVoters voters;
    private final Audit audit;

    @Activate
    public ApplicationOperations(
            @Reference Group group,
            @Reference Presence presence,
            @Reference KubernetesAccess kubernetes,
            @Reference Audit audit) {
        this(
                new GroupRunStore<>(group, "application-operations", Task.class, kubernetes::clusterId),
                new ReadyVoters(group, presence, TaskType.KIND),
                audit);
    }

    private ApplicationOperations(RunStore<Task> store, ReadyVoters voters, Audit audit) {
        super(new TaskType(audit), store, voters);
        this.voters = voters;
        this.audit = audit;
    }

    /** Returns the nodes that can run Helm. */
    public ReadyVoters voters() {
        return voters;
    }

    /** Returns the unfinished operation on a release. */
    public Optional<Task> task(ReleaseName release) {
        return running(release.toString()).map(Run::state);
    }

    /** Returns all unfinished operations. */
    public Map<ReleaseName, Task> tasks() {
        return all().stream()
                .filter(run -> !run.finished())
                .map(Run::state)
                .collect(Collectors.toMap(Task::release, task -> task));
    }

    /**
     * Starts an operation on this node, atomically with a change to the application's record.
     *
     * @throws RefusedException {@code application-busy} if another operation is running, or the record has changed
     */
    public void submit(Task task, Commit along) throws IOException {
        Request request = task.request();
        try {
            start(Run.of(request.id(), task.release().toString(), request.actor(), voters.self(), task), along);
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.STALE_REVISION ? ApplicationSlice.busy(task.release()) : e;
        }
    }

    @Override
    public void cancel(String id, Actor actor) throws IOException {
        Task task = find(id).orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "There is no operation " + id))
                .state();
        audit.run(actor, "application.cancel", task.release().name(), task.title(), () -> super.cancel(id, actor));
    }
}
