package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.origin.Origins;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs each {@link Phase}. The steps read Helm's revisions from the API server and not from the cache, because they
 * must see what an interrupted attempt has just written. Thread-safe.
 */
@Component(service = OperationSteps.class)
public final class OperationSteps implements StepAction<Task> {
    private static final Logger LOG = LoggerFactory.getLogger(OperationSteps.class);
    private static final int MAX_RECORD_ATTEMPTS = 10;

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final Packages packages;
    private final Helm helm;
    private final Releases releases;
    private final Troubleshooter troubleshooter;
    private final ApplicationData volumes;
    private final Claims claims;
    private final Origins origins;
    private final WorkloadSwitch workloadSwitch;

    @Activate
    public OperationSteps(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference Packages packages,
            @Reference Helm helm,
            @Reference Releases releases,
            @Reference Troubleshooter troubleshooter,
            @Reference ApplicationData volumes,
            @Reference Origins origins) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.packages = packages;
        this.helm = helm;
        this.releases = releases;
        this.troubleshooter = troubleshooter;
        this.volumes = volumes;
        this.origins = origins;
        claims = new Claims(kubernetes, volumes);
        workloadSwitch = new WorkloadSwitch(kubernetes, troubleshooter);
    }

    @Override
    public Outcome<Task> perform(Run<Task> run, StepAttempt attempt) throws IOException {
        Task task = run.state();
        if (!hasApi()) { // failing at once would use up the attempts
            attempt.await(this::hasApi);
        }
        ReleaseState state = ReleaseState.read(task.release(), slice, releases);
        attempt.check();
        boolean repeated = run.progress().attempts() > 1;
        if (task.phase() == Phase.APPLY
                && repeated
                && state.deployed() > task.request().base()) {
            return Outcome.next(task.at(Phase.VERIFY)); // Helm finished just before an interruption
        }
        if (task.phase() != Phase.SWITCH && task.equals(Task.of(task.release(), task.request()))) {
            prepareVolumes(state, attempt);
            new Confinement(kubernetes.api(), task)
                    .prepare(kubernetes.editorKubeconfigs(task.release().namespace()));
        }
        return switch (task.phase()) {
            case SNAPSHOT -> volumes.snapshot(task, attempt);
            case STOP -> stop(task, state, attempt);
            case RESTORE -> volumes.restore(task, attempt);
            case APPLY -> apply(task, state, attempt);
            case VERIFY -> verify(task, state, attempt);
            case REVERT -> Outcome.next(task.at(Phase.RECORD)).withFailure(revert(task, state, attempt));
            case UNINSTALL -> uninstall(task, state, attempt);
            case ERASE -> new Erasure(volumes, claims).perform(task, attempt);
            case SWITCH -> workloadSwitch.perform(task, installed(state), unblocking(task, attempt));
            case RECORD -> recordResult(run, state);
        };
    }

    /** Waits for a restore that began together with this operation, and records what the data belongs to so far. */
    private void prepareVolumes(ReleaseState state, StepAttempt attempt) throws IOException {
        if (!volumes.runningReplacements(state.application()).isEmpty()) {
            attempt.await(() -> volumes.runningReplacements(state.application()).isEmpty());
        }
        origins.update(state);
    }

    private Rendered installed(ReleaseState state) throws IOException {
        return state.currentRevision(releases).rendered();
    }

    private boolean hasApi() throws IOException {
        try {
            kubernetes.api();
            return true;
        } catch (RefusedException e) {
            LOG.trace("Waiting for the API server: {}", e.detail());
            return false;
        }
    }

    private Outcome<Task> stop(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        if (task.request().stopped()) { // deleted workloads would not stay stopped after a failure
            return workloadSwitch.stop(task, installed(state), Phase.RESTORE, attempt);
        }
        new Workloads(kubernetes.api()).delete(installed(state).workloads(), ignoringLostPods(task, attempt));
        return Outcome.next(task.at(Phase.RESTORE));
    }

    private Outcome<Task> apply(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        Optional<OperationData> data =
                OperationData.read(kubernetes.api(), task.request().id());
        if (data.isEmpty()) {
            return Outcome.failed("The operation's values are missing from Kubernetes");
        }
        unlock(state.revisions(), attempt);
        claims.retain(state.application().claims(), attempt);
        claims.rebind(data.get().claims().keySet(), attempt);
        for (ChartSecret secret : data.get().preparation().secrets()) {
            attempt.check();
            secret.restore(kubernetes.api(), task.release());
        }
        deleteHooks(task, data.get().preparation().hooks(), attempt);
        workloadSwitch.handOver(installed(state), attempt);
        try {
            runHelm(task, data.get(), state, unblocking(task, attempt));
            return Outcome.next(task.at(Phase.VERIFY));
        } catch (HelmException e) {
            rethrowIfTransient(e);
            return Outcome.failed(troubleshooter.explain(task, e.getMessage()));
        }
    }

    private void deleteHooks(Task task, List<ObjectKey> hooks, StepAttempt attempt) throws IOException {
        new Workloads(kubernetes.api()).deleteHooks(hooks, ignoringLostPods(task, attempt));
    }

    private void runHelm(Task task, OperationData data, ReleaseState state, StepAttempt attempt) throws IOException {
        Request request = task.request();
        Definitions definitions = new Definitions(kubernetes.api(), attempt);
        if (request.action() == Action.ROLLBACK) {
            definitions.keep(state.newestReadable(releases).rendered()); // Helm compares with it, even if it failed
            helm.rollback(
                    task.release(),
                    request.target(),
                    request.runsRollbackHooks(),
                    data.toValues(),
                    request.timeout(),
                    attempt);
            return;
        }
        byte[] chart = packages.archive(Objects.requireNonNull(request.chart()));
        Helm.Input input = new Helm.Input(task.release(), chart, data.toValues(), data.digests());
        var guard = new Confinement(kubernetes.api(), task).guard(data);
        definitions.apply(
                helm, input, request.fallback() > 0, data.preparation().definitions(), guard);
        definitions.keep(installed(state)); // afterwards, because applying can remove that annotation
        if (request.action() == Action.INSTALL) {
            helm.install(input, guard, request.timeout(), attempt);
        } else {
            helm.upgrade(input, guard, request.timeout(), attempt);
        }
    }

    private Outcome<Task> verify(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        if (state.deployed() <= task.request().base()) { // after an etcd restore, for example
            return Outcome.failed("The new revision is missing from Kubernetes");
        }
        workloadSwitch.start(installed(state), attempt); // Helm has started only the objects whose fields it owns
        List<String> pending = awaitRollout(task, state.currentRevision(releases), attempt);
        return pending.isEmpty()
                ? Outcome.next(task.at(Phase.RECORD))
                : Outcome.failed(troubleshooter.explainRollout(task, pending));
    }

    private List<String> awaitRollout(Task task, Revision revision, StepAttempt attempt) throws IOException {
        return new RolloutWait(kubernetes, revision.rendered(), System::nanoTime)
                .await(task.request().timeout(), unblocking(task, attempt));
    }

    /** Undoes the operation, and returns a sentence that describes the result. */
    private String revert(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        Request request = task.request();
        unlock(state.revisions(), attempt);
        try {
            if (request.base() == 0) {
                claims.retain(state.application().claims(), attempt);
                helm.uninstall(task.release(), false, values(task), request.timeout(), ignoringLostPods(task, attempt));
                return "The application was removed again, and any volumes were kept";
            }
            boolean changed = state.newest() > request.base() || request.restoresData();
            return changed ? undoChange(task, state, attempt) : "Nothing was changed";
        } catch (HelmException e) {
            rethrowIfTransient(e);
            unlock(releases.of(task.release()), attempt); // Helm leaves a rollback pending if one of its hooks fails
            return "The rollback also failed: " + e.getMessage();
        }
    }

    private String undoChange(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        Request request = task.request();
        boolean restored = request.restoresData() && volumes.cancelRestore(task, attempt);
        Revision applied = state.newestReadable(releases);
        if (request.stopped()) {
            return workloadSwitch.stopAgain(task, applied, state.newest(), attempt)
                    + request.describeDataAfterFailure(restored);
        }
        int matchingData = restored ? request.target() : request.fallback();
        Optional<Stored> stored = state.revisions().stream()
                .filter(one -> one.number() == matchingData)
                .findFirst();
        if (stored.isEmpty()) {
            return "There is no successful revision to roll back to";
        }
        Revision previous = releases.read(stored.get());
        if (request.restoresData()) {
            new Workloads(kubernetes.api()).finishDeletion(previous.rendered().workloads(), attempt);
        } else {
            deleteHooks(task, previous.rendered().hookRuns(Action.ROLLBACK), attempt);
        }
        claims.retain(state.application().claims(), attempt);
        claims.rebind(previous.rendered().claims().keySet(), attempt);
        new Definitions(kubernetes.api(), attempt).keep(applied.rendered());
        helm.rollback(
                task.release(),
                previous.number(),
                request.runsRollbackHooks(),
                previous.values(),
                request.timeout(),
                unblocking(task, attempt));
        List<String> pending = awaitRollout(task, previous, attempt);
        String result = "Rolled back to " + previous.version() + request.describeDataAfterFailure(restored);
        return pending.isEmpty() ? result : result + ". That version is not ready either: " + pending.get(0);
    }

    private Outcome<Task> uninstall(Task task, ReleaseState state, StepAttempt attempt) throws IOException {
        Request request = task.request();

        unlock(state.revisions(), attempt);
        boolean readable = state.isReadable(releases);
        if (readable) {
            claims.retain(state.application().claims(), attempt);
        } else {
            claims.retainAll(attempt);
        }
        if (readable && request.hooks()) {
            deleteHooks(task, installed(state).hookRuns(Action.UNINSTALL), attempt);
        }
        try {
            helm.uninstall(
                    task.release(), request.hooks(), values(task), request.timeout(), ignoringLostPods(task, attempt));
            return Outcome.next(task.at(Phase.ERASE));
        } catch (HelmException e) {
            rethrowIfTransient(e);
            String cause = troubleshooter.explain(task, e.getMessage());
            unlock(releases.of(task.release()), attempt);
            String fix = readable
                    ? ""
                    : ". If Helm cannot read it either, use bowline kubectl to delete its objects and its Secrets sh.helm.release.v1."
                            + task.release().name() + ".*";
            return Outcome.<Task>failed(cause).withFailure("The release may be partly deleted" + fix);
        }
    }

    /**
     * Waits for the volumes module, which would otherwise label its next snapshots with the previous revision. Any
     * other lasting error is left to the origin controller, so that it does not block the application's next operation.
     */
    private void recordOrigin(Run<Task> run) throws IOException {
        try {
            origins.confirm(run.state().release());
        } catch (IOException e) {
            volumes.requireVolumes();
            if (run.progress().attempts() < MAX_RECORD_ATTEMPTS) {
                throw e;
            }
            LOG.warn(
                    "Cannot record which revision the data of {} belongs to; will retry in the background: {}",
                    run.subject(),
                    e.toString());
        }
    }

    /** A lasting error, such as a broken webhook, must not block the operation that would repair it. */
    private void lowerLevel(Run<Task> run, ReleaseState state) throws IOException {
        try {
            new Confinement(kubernetes.api(), run.state()).finish(state, releases);
        } catch (IOException e) {
            if (run.progress().attempts() < MAX_RECORD_ATTEMPTS) {
                throw e;
            }
            LOG.error("The namespace of {} may still allow privileged pods: {}", run.subject(), e.toString());
        }
    }

    private Outcome<Task> recordResult(Run<Task> run, ReleaseState state) throws IOException {
        Task task = run.state();
        String failure = run.progress().failure();
        Action action = task.request().action();
        if (action.changesRelease()) {
            if (failure.isEmpty() && action != Action.UNINSTALL) {
                recordOrigin(run);
            }
            lowerLevel(run, state);
        }
        List<Integer> created = state.revisions().stream()
                .map(Stored::number)
                .filter(number ->
                        action.changesRelease() && number > task.request().base())
                .toList();
        Finished finished =
                new Finished(task.request(), created, Instant.now().truncatedTo(ChronoUnit.SECONDS), failure);
        Application before = state.application();
        return Outcome.finished(task).along(slice.replacement(before, before.finish(finished), Actor.SYSTEM));
    }

    /** Returns the values whose secrets are removed from Helm's messages. */
    private Values values(Task task) throws IOException {
        return OperationData.read(kubernetes.api(), task.request().id())
                .map(OperationData::toValues)
                .orElse(Values.NONE);
    }

    /** An unreadable revision stays pending, which does not prevent Helm from uninstalling or rolling back. */
    private void unlock(List<Stored> revisions, StepAttempt attempt) throws IOException {
        for (Stored revision : revisions) {
            if (revision.isPending() && releases.isReadable(revision)) {
                attempt.check();
                releases.markInterrupted(revision);
            }
        }
    }

    /** Returns an attempt whose checks also delete the pods that would make Helm wait in vain. */
    private StepAttempt unblocking(Task task, StepAttempt attempt) {
        return () -> {
            attempt.check();
            troubleshooter.replaceStuckPods(task);
        };
    }

    /** Returns an attempt whose checks also keep a deletion from waiting for a lost host. */
    private StepAttempt ignoringLostPods(Task task, StepAttempt attempt) {
        return () -> {
            attempt.check();
            troubleshooter.stopWaitingForLostPods(task);
        };
    }

    private static void rethrowIfTransient(HelmException failure) throws HelmException {
        if (failure.isTransient()) {
            throw failure;
        }
    }
}
