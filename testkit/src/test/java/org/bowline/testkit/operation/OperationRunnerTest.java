package org.bowline.testkit.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.operation.Operation;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.testkit.operation.Move.Phase;
import org.bowline.testkit.operation.Voters.Voter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class OperationRunnerTest {
    private static final StepAction<Move> DISK_FULL = (run, attempt) -> {
        throw new IOException("The disk is full");
    };

    @AutoClose
    private final Voters site = new Voters();

    private final Voter a = site.a;
    private final Voter b = site.b;
    private final AtomicInteger blocked = new AtomicInteger();

    OperationRunnerTest() throws IOException {
        a.log.start(a.newMove("move-1", "shop"));
    }

    /** Blocks in the first step without ever calling {@link StepAttempt#check}. */
    private Outcome<Move> hang(Run<Move> run, StepAttempt attempt) throws IOException {
        if (run.state().phase() != Phase.COPY) {
            return Move.succeed(run, attempt);
        }
        blocked.incrementAndGet();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        blocked.decrementAndGet();
        throw new InterruptedIOException();
    }

    private Outcome<Move> overrun(Run<Move> run, StepAttempt attempt) throws IOException {
        site.advance(Move.DEADLINE);
        return Move.succeed(run, attempt);
    }

    private String shownProblem() {
        return b.log.operations().get(0).reason().map(Reason::detail).orElse("");
    }

    @Test
    void anOperationResumesAfterAnInterruptionInEveryStep() throws IOException {
        List<Phase> performed = new ArrayList<>();
        StepAction<Move> recording = (run, attempt) -> {
            attempt.check();
            performed.add(run.state().phase());
            return Move.succeed(run, attempt);
        };

        a.finish("shop", new InterruptedSteps<>(recording, 1));

        assertThat(performed).containsExactly(Phase.COPY, Phase.COPY, Phase.SWITCH, Phase.SWITCH);
        assertThat(b.log.view(b.shop()).status()).isEqualTo(Operation.Status.COMPLETED);
        assertThat(site.finished).containsExactly("move-1");
    }

    @Test
    void everyHostSeesTheLastErrorUntilTheStepSucceeds() throws IOException {
        a.runner(DISK_FULL).attempt("shop");
        assertThat(shownProblem()).contains("The disk is full");

        a.runner((run, attempt) -> {
                    throw new IllegalStateException("a bug");
                })
                .attempt("shop");
        assertThat(shownProblem()).contains("IllegalStateException: a bug");

        a.runner((run, attempt) -> {
                    throw new NoClassDefFoundError("Helm");
                })
                .attempt("shop");
        assertThat(shownProblem()).contains("NoClassDefFoundError: Helm");

        a.runner(Move::succeed).attempt("shop");
        assertThat(shownProblem()).isEmpty();
    }

    @Test
    void retriesBackOff() {
        a.runner(DISK_FULL).start();

        Duration waited = site.advanceUntil(
                () -> a.shop().progress().attempts() >= 3 || a.shop().failed());

        assertThat(waited).isGreaterThanOrEqualTo(Duration.ofSeconds(10 + 20));
    }

    @Test
    void theDeadlineCoversAllAttemptsAndKeepsTheLastError() throws IOException {
        OperationRunner<Move> runner = a.runner(DISK_FULL);
        runner.attempt("shop");
        site.advance(Move.DEADLINE.minusSeconds(1));
        runner.attempt("shop");
        assertThat(a.shop().failed()).isFalse();

        site.advance(Duration.ofSeconds(1));
        runner.attempt("shop");
        assertThat(a.shop().state().phase()).isEqualTo(Phase.UNDO);
        assertThat(shownProblem()).contains("Copying", "300 s", "The disk is full");

        runner.attempt("shop");
        assertThat(a.shop().finished()).as("the next step has its own deadline").isFalse();
    }

    @Test
    void aHungStepIsInterruptedAtItsDeadline() {
        a.runner(this::hang).start();
        await().until(() -> blocked.get() == 1);

        site.advance(Move.DEADLINE);
        site.advanceUntil(() -> a.shop().finished());

        assertThat(shownProblem()).contains("300 s");
    }

    @Test
    void attemptsAreCountedAcrossRestarts() throws IOException {
        for (int i = 0; i < Move.MAX_ATTEMPTS; i++) {
            a.runner(DISK_FULL).attempt("shop");
        }

        a.finish("shop", Move::succeed);

        assertThat(shownProblem()).contains("4 attempts", "The disk is full");
    }

    @Test
    void aPermanentErrorIsNotRetriedAndAFailedUndoIsReportedToo() throws IOException {
        a.finish("shop", (run, attempt) -> {
            throw new RefusedException(Move.FAILED, "No " + run.state().phase());
        });

        assertThat(shownProblem()).isEqualTo("No COPY. No UNDO");
        assertThat(b.log.view(b.shop()).status()).isEqualTo(Operation.Status.FAILED);
    }

    @Test
    void aMandatoryStepOutlastsDeadlinesPermanentErrorsAndCancellation() throws IOException {
        a.runner(Move::succeed).attempt("shop");
        a.runner((run, attempt) -> {
                    throw new RefusedException(Move.FAILED, "No");
                })
                .attempt("shop");
        OperationRunner<Move> runner = a.runner(
                (run, attempt) -> run.progress().attempts() == 2 ? overrun(run, attempt) : Move.succeed(run, attempt));
        runner.attempt("shop");
        assertThat(shownProblem()).contains("Switching", "300 s");
        assertThat(b.log.tryCancel("move-1", "Cancelled")).isFalse();

        runner.attempt("shop");

        assertThat(b.log.view(b.shop()).status()).isEqualTo(Operation.Status.COMPLETED);
    }

    @Test
    void undoingACancelledStepBeginsOnlyWhenThatStepHasStopped() throws IOException {
        a.runner((run, attempt) -> hang(run, attempt).withFailure(blocked + " running"))
                .start();
        await().until(() -> blocked.get() == 1);

        b.log.cancel("move-1", new Actor("eve", "rest"));
        site.advanceUntil(() -> a.shop().finished());

        assertThat(shownProblem()).isEqualTo("Cancelled by eve. 0 running");
    }

    @Test
    void aNodeThatLostItsQuorumDiscardsTheAttemptEvenIfTheQuorumReturns() throws IOException {
        a.runner((run, attempt) -> {
                    a.group.loseLeader(Optional.of(Duration.ofSeconds(9)));
                    assertThatThrownBy(attempt::check).isInstanceOf(IOException.class);
                    a.group.loseLeader(Optional.empty());
                    assertThatThrownBy(attempt::check).isInstanceOf(IOException.class);
                    return Outcome.failed("The process was killed");
                })
                .attempt("shop");

        assertThat(a.shop().progress().attempts()).isOne();
        assertThat(shownProblem()).isEmpty();
    }

    @Test
    void theFirstReadyNodeTakesOverAfterADelayAndTheOldOwnerIsFenced() throws IOException {
        b.runner(this::hang).start();
        site.c.runner(Move::succeed).start();

        a.runner((run, attempt) -> {
                    site.board.reachable(a.id, false);
                    assertThat(b.log.view(run).status()).isEqualTo(Operation.Status.PENDING);
                    assertThat(site.advanceUntil(() -> blocked.get() == 1))
                            .isGreaterThanOrEqualTo(Duration.ofSeconds(20));
                    site.board.reachable(a.id, true);
                    assertThatThrownBy(attempt::check).isInstanceOf(IOException.class);
                    return Outcome.finished(run.state());
                })
                .attempt("shop");

        assertThat(a.shop().progress().owner()).isEqualTo(b.id);
        assertThat(a.shop().finished()).isFalse();
        assertThat(a.runner(Move::succeed).attempt("shop")).isFalse();
    }

    @Test
    void aReadyOwnerKeepsItsOperation() throws IOException {
        site.c.log.start(site.c.newMove("move-2", "blog"));
        a.nodes.setReady(false);
        b.runner(Move::succeed).start();

        site.advanceUntil(() -> b.shop().finished());

        assertThat(b.log.running("blog").orElseThrow().progress().owner()).isEqualTo(site.c.id);
    }

    @Test
    void anOperationContinuesAfterATakeoverOfTheGroup() throws IOException {
        b.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        b.runner(Move::succeed).start();

        b.group.takeOver(Actor.SYSTEM);
        site.advanceUntil(() -> b.shop().finished());

        assertThat(b.shop().failed()).isFalse();
    }

    @Test
    void closingStopsConcurrentStepsAndTheNextRunnerResumesThem() throws IOException {
        OperationRunner<Move> old = a.runner(this::hang);
        old.start();
        a.log.start(a.newMove("move-2", "blog"));
        await().until(() -> blocked.get() == 2);

        old.close();
        assertThat(blocked).hasValue(0);
        assertThat(shownProblem()).isEmpty();
        a.runner(Move::succeed).start();

        await().until(() -> site.finished.size() == 2);
        assertThat(a.log.all()).noneMatch(Run::failed);
    }

    @Test
    void anIdleRunnerDoesNotPollButWakesForANewOperation() throws IOException {
        a.runner(Move::succeed).start();
        await().until(() -> site.finished.size() == 1);
        await().during(Duration.ofMillis(600)).until(() -> site.reads.getAndSet(0) == 0);

        b.log.start(a.newMove("move-2", "shop"));

        await().until(() -> site.finished.size() == 2);
    }
}
