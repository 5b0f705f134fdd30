package org.bowline.spi.shell;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;

/** Follows an operation of any module, and prints its steps and its last error on standard error. */
public record OperationFollower(ServiceLookup services, CommandOutput out) {
    /** Identifies a step. Two hosts can have the same name, and several steps the same host and title. */
    private record StepKey(Optional<HostId> host, String title, int occurrence) {
        StepKey next() {
            return new StepKey(host, title, occurrence + 1);
        }
    }

    /**
     * Blocks until the operation has finished or is paused. See {@link ServiceWait#follow} for the exceptions.
     *
     * @return empty on timeout
     */
    public Optional<Operation> follow(String id, Duration limit) throws RefusedException, InterruptedException {
        return new ServiceWait<>(services, Operations.class, Operations::watch)
                .follow(
                        "The operation " + id,
                        module -> find(module, id),
                        this::show,
                        OperationFollower::isSettled,
                        limit);
    }

    private static Optional<Operation> find(Operations module, String id) {
        return module.operations().stream().filter(one -> one.id().equals(id)).findFirst();
    }

    private static boolean isSettled(Operation operation) {
        return operation.finished() || operation.status() == Operation.Status.PAUSED;
    }

    private void show(Operation operation) {
        Set<StepKey> used = new HashSet<>();
        for (Operation.Step step : operation.steps()) {
            StepKey key = new StepKey(step.host(), step.title(), 0);
            while (used.contains(key)) {
                key = key.next();
            }
            used.add(key);
            out.progressOf(key, "  %s %s %s", step.title(), state(step.status()), step.message());
        }
        if (!isSettled(operation)) { // the caller reports the final reason
            operation.reason().ifPresent(reason -> out.progressOf(operation.id(), "  %s", reason.detail()));
        }
    }

    /** Returns the coloured name of a status. */
    public static ColouredText state(Operation.Status status) {
        return ColouredText.state(
                CommandOutput.title(status), status == Operation.Status.COMPLETED, status != Operation.Status.FAILED);
    }
}
