package org.bowline.base.operation;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One attempt at a step, which ends for good as soon as this node loses the right to perform it. Thread-safe. */
final class FencedAttempt<T> implements StepAttempt {
    private final BooleanSupplier permitted;
    private final BooleanSupplier overdue;
    private final Timing timing;
    private volatile boolean fenced;

    // Guarded by this.
    private @Nullable Thread performer;
    private @Nullable Long stoppingSince;

    FencedAttempt(BooleanSupplier permitted, BooleanSupplier overdue, Timing timing) {
        this.permitted = permitted;
        this.overdue = overdue;
        this.timing = timing;
    }

    Outcome<T> perform(StepAction<T> action, Run<T> run) throws IOException {
        synchronized (this) {
            performer = Thread.currentThread();
        }
        try {
            check();
            return action.perform(run, this);
        } finally {
            synchronized (this) {
                performer = null;
                Thread.interrupted(); // a pending interrupt would close the files that record the outcome
            }
        }
    }

    boolean isFenced() {
        if (!fenced && !permitted.getAsBoolean()) {
            fenced = true;
        }
        return fenced;
    }

    @Override
    public void check() throws IOException {
        if (isFenced() || Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("The operation was cancelled, or this node may no longer run it");
        }
        if (overdue.getAsBoolean()) {
            throw new InterruptedIOException("The step's deadline has passed");
        }
    }

    /** Interrupts a step that should have stopped. The delay lets a step that calls {@link #check} clean up. */
    void enforce() {
        if (!isFenced() && !overdue.getAsBoolean()) {
            return;
        }
        synchronized (this) {
            if (stoppingSince == null) {
                stoppingSince = timing.nanoTime().getAsLong();
            }
            if (timing.since(stoppingSince).compareTo(timing.stop()) >= 0) {
                interrupt();
            }
        }
    }

    synchronized void interrupt() {
        if (performer != null) {
            performer.interrupt();
        }
    }
}
