package org.bowline.update;

import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operations;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.update.state.RolloutHistoryEntry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Exposes rollouts as operations with one step per host, covering all rollouts since this module started. Thread-safe.
 */
@Component(immediate = true) // so that rollouts are recorded even while the service is unused
public final class RolloutOperations implements Operations {
    private static final int MAX_OPERATIONS = 20;

    private final GroupUpdates updates;
    private final Map<String, Operation> seen = new LinkedHashMap<>(); // guarded by this
    private Subscription watch = () -> {};

    @Activate
    public RolloutOperations(@Reference GroupUpdates updates) {
        this.updates = updates;
    }

    /** Refreshes on every change, because the final state of a rollout is overwritten when the next one starts. */
    @Activate
    void start() {
        watch = updates.watch(this::refresh);
    }

    @Deactivate
    void stop() {
        watch.close();
    }

    @Override
    public synchronized List<Operation> operations() {
        refresh();
        return List.copyOf(seen.values());
    }

    private synchronized void refresh() {
        UpdateViews.Newest newest = updates.views().newest();
        if (newest.rollout().isPresent()) {
            Operation now = operation(newest.rollout().get());
            seen.remove(now.id());
            endOthers("Superseded by another rollout: " + now.title());
            seen.put(now.id(), now);
            seen.keySet().removeIf(id -> seen.size() > MAX_OPERATIONS && !id.equals(now.id()));
        } else if (newest.known()) {
            endOthers("This host has left the group that started the rollout");
        }
    }

    /** Marks all unfinished operations as ended. Only one rollout is active at a time. */
    private void endOthers(String explanation) {
        seen.replaceAll((id, old) -> old.finished() ? old : ended(old, explanation));
    }

    /**
     * Marks an operation as ended, using the outcome recorded in the group's history, because this host may have been
     * disconnected when the rollout ended.
     *
     * @param explanation the reason to report if the history contains no outcome
     */
    private Operation ended(Operation old, String explanation) {
        Optional<RolloutHistoryEntry> past = updates.views().ended(old.since());
        boolean done = past.filter(RolloutHistoryEntry::done).isPresent();
        String reason = past.map(RolloutHistoryEntry::outcome).orElse(explanation);
        return new Operation(
                old.id(),
                old.kind(),
                old.title(),
                done ? Status.COMPLETED : Status.FAILED,
                old.since(),
                Optional.of(lastStepTime(old.steps(), old.since())),
                old.steps(),
                done ? Optional.empty() : Optional.of(new Reason(reason, "")),
                Optional.empty());
    }

    static Operation operation(RolloutView rollout) {
        Status status = status(rollout.state());
        Instant since = rollout.orderedAt();
        List<Operation.Step> steps =
                rollout.lanes().stream().map(RolloutOperations::step).toList();
        return new Operation(
                rollout.id(),
                "update",
                "Rollout: " + rollout.title(),
                status,
                since,
                status.finished() ? Optional.of(lastStepTime(steps, since)) : Optional.empty(),
                steps,
                rollout.reason().map(explanation -> new Reason(explanation, "")),
                status.finished()
                        ? Optional.empty()
                        : Optional.of(
                                "Rolls all hosts back to the previous release, if this release supports rollback."));
    }

    private static Status status(RolloutView.State state) {
        return switch (state) {
            case RUNNING -> Status.IN_PROGRESS;
            case PAUSED, STOPPED -> Status.PAUSED;
            case DONE -> Status.COMPLETED;
            case ENDED -> Status.FAILED;
        };
    }

    private static Operation.Step step(HostRollout lane) {
        Status status = switch (lane.state()) {
            case WAITING, AWAY -> Status.PENDING;
            case STAGING, INSTALLING -> Status.IN_PROGRESS;
            case DONE -> Status.COMPLETED;
            case RETURNED, REFUSED -> Status.FAILED;
        };
        return new Operation.Step(
                Optional.of(lane.host()),
                lane.name(),
                status,
                lane.since(),
                lane.reason().orElse(""));
    }

    private static Instant lastStepTime(List<Operation.Step> steps, Instant since) {
        return steps.stream().map(Operation.Step::at).max(Instant::compareTo).orElse(since);
    }

    /** Cancels only the current rollout, so that a finished one is not rolled back by mistake. */
    @Override
    public void cancel(String id, Actor actor) throws IOException {
        updates.cancel(id, actor);
    }

    @Override
    public Subscription watch(Runnable changed) {
        return updates.watch(changed);
    }
}
