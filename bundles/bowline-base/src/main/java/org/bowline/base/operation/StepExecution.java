package org.bowline.base.operation;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Optional;
import org.bowline.api.UntrustedText;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's attempts at one step of one operation, with their deadline and backoff. Only one thread at a time may
 * call {@link #attempt} or {@link #untilDue}.
 */
final class StepExecution<T> {
    private static final Logger LOG = LoggerFactory.getLogger(StepExecution.class);
    private static final int MAX_ERROR_LENGTH = 1000;

    private final OperationLog<T> log;
    private final StepAction<T> action;
    private final Timing timing;
    private final Run<T> first;
    private final Step<T> step;
    private final Backoff backoff;
    private volatile long startedAt;
    private volatile boolean stopped;
    private volatile @Nullable FencedAttempt<T> current;

    StepExecution(OperationLog<T> log, StepAction<T> action, Timing timing, Run<T> run) {
        this.log = log;
        this.action = action;
        this.timing = timing;
        first = run;
        step = log.type.step(run);
        backoff = new Backoff(timing.nanoTime(), timing.firstRetry(), timing.maxRetry());
        startedAt = timing.nanoTime().getAsLong();
    }

    /** Returns the operation while it is in this step and this node may perform it. */
    Optional<Run<T>> permittedRun() {
        HostId self = log.nodes.self();
        if (stopped || !log.nodes.ready().contains(self)) {
            return Optional.empty();
        }
        return log.running(first.subject())
                .filter(run -> run.id().equals(first.id()))
                .filter(run -> run.progress().step() == first.progress().step())
                .filter(run -> run.progress().owner().equals(self));
    }

    Duration untilDue() {
        return backoff.remaining();
    }

    /** Makes one attempt or gives the step up, and records the result. */
    void attempt() throws IOException {
        try {
            Optional<Run<T>> run = permittedRun();
            if (run.isPresent() && !giveUpIfExhausted(run.get())) {
                Progress begun = run.get().progress().withNextAttempt();
                if (log.update(run.get(), begun)) { // the commit proves that this node is still the owner
                    perform(run.get().with(begun));
                }
            }
        } finally {
            backoff.recordFailure(); // after a success, the next step has its own backoff
        }
    }

    private boolean giveUpIfExhausted(Run<T> run) throws IOException {
        Progress progress = run.progress();
        boolean overdue = isOverdue();
        if (step.mandatory() || (!overdue && progress.countedAttempts() < step.maxAttempts())) {
            return false;
        }
        String reason = overdue
                ? describeTimeout()
                : "The step \"%s\" did not succeed in %d attempts".formatted(step.title(), progress.countedAttempts());
        log.endStep(run, Outcome.failed(OperationLog.withLastError(reason, progress.lastError())));
        return true;
    }

    private void perform(Run<T> run) throws IOException {
        if (step.mandatory()) {
            startedAt = timing.nanoTime().getAsLong();
        }
        FencedAttempt<T> attempt = new FencedAttempt<>(
                () -> permittedRun().filter(run::sameVersionAs).isPresent(), this::isOverdue, timing);
        current = attempt;
        try {
            Outcome<T> outcome = attempt.perform(action, run);
            if (!attempt.isFenced()) { // a step that was stopped may mistake that for a failure
                log.endStep(run, outcome);
            }
        } catch (IOException | RuntimeException | LinkageError e) { // a hot update can make a class unavailable
            if (attempt.isFenced()) {
                LOG.info("Stopped the step \"{}\" of \"{}\": {}", step.title(), log.type.title(run), describe(e));
            } else {
                recordError(run, e);
            }
        }
        if (attempt.isFenced() && !stopped && step.maxAttempts() < Integer.MAX_VALUE) {
            recordWait(run);
        }
    }

    /** If nobody has changed the operation, the attempt was fenced only because this node was not ready. */
    private void recordWait(Run<T> run) {
        try {
            if (log.running(run.subject()).filter(run::sameVersionAs).isPresent()) {
                log.update(run, run.progress().withWait());
            }
        } catch (IOException e) {
            LOG.debug("The stopped attempt at \"{}\" counts, because the store is unavailable", step.title(), e);
        }
    }

    private void recordError(Run<T> run, Throwable error) throws IOException {
        if (!step.mandatory() && error instanceof IOException checked && log.type.isPermanent(checked)) {
            log.endStep(run, Outcome.failed(describe(error)));
            return;
        }
        if (isOverdue() && giveUpIfExhausted(run)) {
            return;
        }
        String text = isOverdue() ? describeTimeout() : describe(error);
        Progress progress = run.progress().withError(text);
        if (!progress.equals(run.progress())) {
            Throwable trace = error instanceof IOException ? null : error;
            LOG.warn("The step \"{}\" of \"{}\" failed: {}", step.title(), log.type.title(run), text, trace);
        }
        if (error instanceof IOException checked && log.type.isWaiting(checked)) {
            progress = progress.withWait();
        }
        if (!progress.equals(run.progress())) {
            log.update(run, progress);
        }
    }

    private boolean isOverdue() {
        return timing.since(startedAt).compareTo(step.deadline()) >= 0;
    }

    private String describeTimeout() {
        return "The step \"%s\" did not finish within %d s"
                .formatted(step.title(), step.deadline().toSeconds());
    }

    private static String describe(Throwable error) {
        String message = error.getMessage();
        boolean needsType = !(error instanceof IOException) || error instanceof FileSystemException;
        String text = message == null || message.isBlank() || needsType ? error.toString() : message;
        return UntrustedText.wellFormed(text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH)));
    }

    /** Returns the latest attempt, which may have ended. */
    Optional<FencedAttempt<T>> latestAttempt() {
        return Optional.ofNullable(current);
    }

    void stop() {
        stopped = true;
    }
}
