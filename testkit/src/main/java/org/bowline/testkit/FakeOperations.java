package org.bowline.testkit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operations;

/** Fake operations that a test starts and finishes. Thread-safe. */
public final class FakeOperations implements Operations {
    private static final Instant START = Instant.parse("2026-11-25T04:30:00Z");

    /** The cancelled operations, and who cancelled them. */
    public final List<String> cancelled = new CopyOnWriteArrayList<>();

    public final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final List<Operation> all = new CopyOnWriteArrayList<>();

    /**
     * Sets an operation's status. A new operation starts one second after the previous one.
     *
     * @param reason the failure reason; empty if there is none
     */
    public void setStatus(String id, Status status, String reason) {
        Optional<Operation> before = find(id);
        Instant since = before.map(Operation::since).orElse(START.plusSeconds(all.size()));
        before.ifPresent(all::remove);
        all.add(new Operation(
                id,
                "test",
                "Work " + id,
                status,
                since,
                status.finished() ? Optional.of(since.plusSeconds(9)) : Optional.empty(),
                List.of(new Operation.Step(Optional.of(FakeClusters.BETA), "beta", status, since, "")),
                reason.isEmpty() ? Optional.empty() : Optional.of(new Reason(reason, "Check beta.")),
                status.finished() ? Optional.empty() : Optional.of("Reverts the change.")));
        watchers.forEach(Runnable::run);
    }

    /** Adds a step for the given host to an operation. */
    public void step(String id, HostId host, String name, Status status) {
        Operation old = find(id).orElseThrow();
        List<Operation.Step> steps = new ArrayList<>(old.steps());
        steps.add(new Operation.Step(Optional.of(host), name, status, old.since(), ""));
        all.set(
                all.indexOf(old),
                new Operation(
                        id,
                        old.kind(),
                        old.title(),
                        old.status(),
                        old.since(),
                        old.ended(),
                        steps,
                        old.reason(),
                        old.cancelling()));
    }

    /** Removes an operation. */
    public void forget(String id) {
        all.removeIf(one -> one.id().equals(id));
    }

    private Optional<Operation> find(String id) {
        return all.stream().filter(one -> one.id().equals(id)).findFirst();
    }

    @Override
    public List<Operation> operations() {
        return List.copyOf(all);
    }

    @Override
    public void cancel(String id, Actor actor) throws RefusedException {
        if (find(id).flatMap(Operation::cancelling).isEmpty()) {
            throw new RefusedException(Refusal.NOT_FOUND, "The operation has already finished.");
        }
        cancelled.add(id + " by " + actor.name());
        setStatus(id, Status.FAILED, "The operation was cancelled.");
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
