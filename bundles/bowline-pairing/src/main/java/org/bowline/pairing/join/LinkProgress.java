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

/** How far a link is, step by step, for people. Safe for use by any thread. */
public final class LinkProgress {
    /** What is done, in this order. */
    enum Stage {
        ASK("Ask the leader"),
        CHECK("Check the rules on both hosts"),
        PROVE("Prove the one-time password"),
        JOIN("Join the group"),
        CONFIRM("Confirm to the leader"),

        /** Alone: a follower has lost its leader, and is told where it is. */
        FIND("Find the leader at its new address");

        /** All of a link. */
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
     * @param leader what is known of the leader before it answers: its address
     * @param stages what is to be done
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

    /** When it began: each step only says when it came to where it is. */
    public Instant since() {
        return since;
    }

    public synchronized Operation view() {
        return new Operation(id, leader, status, steps, reason);
    }

    synchronized boolean isOver() {
        return status.over();
    }

    /** The leader has said what it calls itself. */
    synchronized void leader(String name) {
        leader = name;
    }

    /** That stage is under way, and all before it are done. */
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

    void failed(RefusedException why) {
        end(Status.FAILED, Optional.of(why.reason()));
    }

    private void end(Status how, Optional<Reason> why) {
        synchronized (this) {
            status = how;
            reason = why;
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i).status() == Status.IN_PROGRESS) {
                    mark(i, how);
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
