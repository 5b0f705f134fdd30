package org.bowline.testkit.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.base.operation.OperationType;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;
import org.bowline.base.operation.StepAttempt;

/** An operation with a step that can be undone and a step that cannot. */
record Move(Phase phase, long bytes) {
    static final Duration DEADLINE = Duration.ofMinutes(5);
    static final int MAX_ATTEMPTS = 4;
    static final RefusalType BUSY = RefusalType.of("move-busy", 409, "A move is running", "Wait.");
    static final RefusalType FAILED = RefusalType.of("move-failed", 409, "The move failed", "Try again.");

    enum Phase {
        COPY,
        SWITCH,
        UNDO
    }

    Move in(Phase next) {
        return new Move(next, bytes);
    }

    static Outcome<Move> succeed(Run<Move> run, StepAttempt attempt) throws IOException {
        attempt.check();
        Move move = run.state();
        return move.phase() == Phase.COPY ? Outcome.next(move.in(Phase.SWITCH)) : Outcome.finished(move);
    }

    record Type(List<String> finished) implements OperationType<Move> {
        @Override
        public String kind() {
            return "move";
        }

        @Override
        public String title(Run<Move> run) {
            return "Move " + run.subject();
        }

        @Override
        public Step<Move> step(Run<Move> run) {
            return switch (run.state().phase()) {
                case COPY ->
                    new Step<Move>("Copying", DEADLINE)
                            .withMaxAttempts(MAX_ATTEMPTS)
                            .cancellable("Deletes the copy")
                            .onFailure(run.state().in(Phase.UNDO));
                case SWITCH -> new Step<Move>("Switching", DEADLINE).neverGiveUp();
                case UNDO -> new Step<>("Deleting the copy", DEADLINE);
            };
        }

        @Override
        public RefusalType busy() {
            return BUSY;
        }

        @Override
        public RefusalType failed() {
            return FAILED;
        }

        @Override
        public boolean isPermanent(IOException error) {
            return error instanceof RefusedException refused && refused.reason().is(FAILED);
        }

        @Override
        public void onFinished(Run<Move> run) {
            finished.add(run.id());
        }
    }
}
