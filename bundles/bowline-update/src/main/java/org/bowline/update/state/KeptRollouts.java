package org.bowline.update.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.update.RolloutView;

/**
 * The rollouts that were completed and not rolled back, the newest first and without their lanes: each rollback undoes
 * one of them. Under the key {@link #KEY} they are stored as they were when the newest rollout began.
 */
public record KeptRollouts(List<Rollout> rollouts) {
    public static final String KEY = "kept";

    /** Nothing can be rolled back. */
    public static final KeptRollouts NONE = new KeptRollouts(List.of());

    private static final int MOST = 10;

    public KeptRollouts {
        rollouts = List.copyOf(rollouts);
    }

    /** These as they are after that rollout; it changes them only once it is done. */
    KeptRollouts after(Rollout run) {
        if (run.state() != RolloutView.State.DONE) {
            return this;
        }
        Stream<Rollout> next = !run.leadsBack()
                ? Stream.concat(Stream.of(run.with(List.of())), rollouts.stream())
                : rollouts.stream().filter(older -> older.number() < run.undoes());
        return new KeptRollouts(next.limit(MOST).toList());
    }

    /** The newest that led to that set. Of an agent that no release brought it does not matter whether it is named. */
    Optional<Rollout> leadingTo(WantedReleases set) {
        return rollouts.stream()
                .filter(run -> run.set().parts().equals(set.parts())
                        && run.set().home().equals(set.home()))
                .findFirst();
    }
}
