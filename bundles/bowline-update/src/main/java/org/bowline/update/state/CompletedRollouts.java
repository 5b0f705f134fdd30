package org.bowline.update.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.update.RolloutView;

/**
 * The completed rollouts that have not been rolled back, newest first. Per-host progress is omitted. Each rollback
 * undoes one of these rollouts. {@link #KEY} holds a snapshot of the list from when the latest rollout started.
 */
public record CompletedRollouts(List<Rollout> rollouts) {
    public static final String KEY = "kept";

    /** The empty list, with nothing to roll back. */
    public static final CompletedRollouts NONE = new CompletedRollouts(List.of());

    private static final int MAX_ROLLOUTS = 10;

    public CompletedRollouts {
        rollouts = List.copyOf(rollouts);
    }

    /** Returns the list with the given rollout taken into account. Only a completed rollout changes the list. */
    CompletedRollouts after(Rollout run) {
        if (run.state() != RolloutView.State.DONE) {
            return this;
        }
        Stream<Rollout> next = !run.isRollback()
                ? Stream.concat(Stream.of(run.with(List.of())), rollouts.stream())
                : rollouts.stream().filter(older -> older.number() < run.undoes());
        return new CompletedRollouts(next.limit(MAX_ROLLOUTS).toList());
    }

    /**
     * Returns the latest rollout that produced the given set of releases. The agent version is ignored unless it came
     * from a release.
     */
    Optional<Rollout> leadingTo(DesiredReleases set) {
        return rollouts.stream()
                .filter(run -> run.set().parts().equals(set.parts())
                        && run.set().agentRelease().equals(set.agentRelease()))
                .findFirst();
    }
}
