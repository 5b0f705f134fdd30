package org.bowline.pairing.join;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.pairing.LinkView.Step;

/** Tracks the progress of a link step by step, for display. Thread-safe. */
public final class LinkProgress {
    /** The stages of a link, in order. */
    enum Stage {
        ASK("Contact the leader"),
        CHECK("Check the rules on both hosts"),
        PROVE("Prove the one-time password"),
        JOIN("Join the group"),
        CONFIRM("Confirm the link with the leader"),

        /** Used on its own when a follower reconnects to a lost leader at a new address. */
        FIND("Find the leader at its new address");

        /** The stages of a normal link. */
        static final List<Stage> LINK = List.of(ASK, CHECK, PROVE, JOIN, CONFIRM);

        private final String title;

        Stage(String title) {
            this.title = title;
        }
    }

    private final String id = UUID.randomUUID().toString();
    private final Clock clock;
    private final Instant since;
    private final Runnable changed;
    private final List<Stage> stages;
    // Guarded by this.
    private final List<Step> steps = new ArrayList<>();
    private String leader;
    private Status status = Status.PENDING;
    private Optional<Reason> reason = Optional.empty();

    /**
     * @param leader the leader's address, which is shown until its name is known
     * @param stages the stages to run
     */
    LinkProgress(String leader, List<Stage> stages, Clock clock, Runnable changed) {
        this.leader = leader;
        this.stages = stages;
        this.clock = clock;
        this.since = clock.instant();
        this.changed = changed;
        for (Stage stage : stages) {
            steps.add(new Step(stage.title, Status.PENDING, since));
        }
    }

    /** Returns the start time of the link. The steps record only the time of their last status change. */
    public Instant since() {
        return since;
    }

    public synchronized Operation view() {
        return new Operation(id, leader, status, steps, reason);
    }

    synchronized boolean isFinished() {
        return status.finished();
    }

    /** Sets the name that the leader reported. */
    synchronized void leader(String name) {
        leader = name;
    }

    /** Marks the stage as in progress and all earlier stages as completed. */
    void at(Stage stage) {
        synchronized (this) {
            status = Status.IN_PROGRESS;
            int now = stages.indexOf(stage);
            for (int i = 0; i <= now; i++) {
                mark(i, i < now ? Status.COMPLETED : Status.IN_PROGRESS);
            }
        }
        changed.run();
    }

    void completed() {
        end(Status.COMPLETED, Optional.empty());
    }

    void failed(RefusedException cause) {
        end(Status.FAILED, Optional.of(cause.reason()));
    }

    private void end(Status outcome, Optional<Reason> cause) {
        synchronized (this) {
            status = outcome;
            reason = cause;
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i).status() == Status.IN_PROGRESS) {
                    mark(i, outcome);
                }
            }
        }
        changed.run();
    }

    private void mark(int index, Status next) {
        Step step = steps.get(index);
        if (step.status() != next) {
            Instant now = clock.instant();
            steps.set(index, new Step(step.title(), next, now));
        }
    }
}
