package org.bowline.update.host;

import java.util.List;
import org.bowline.api.identity.HostId;
import org.bowline.update.state.WantedReleases;

/**
 * The last thing that this host tried.
 *
 * @param order its id; empty if it never came to an order
 * @param set names what it tried to come to
 * @param rollout of which it was a part; empty if it followed what the group wants
 * @param reason why it did not work, for people
 * @param keys fingerprint of the publisher keys at that time
 * @param home what it had to start from for it; empty if it was to stay in the home that it had
 * @param peers who could be reached before
 * @param ui whether the Local UI answered before
 */
record UpdateAttempt(
        String order,
        String set,
        WantedReleases want,
        String rollout,
        int attempt,
        Outcome outcome,
        String reason,
        String keys,
        String home,
        List<HostId> peers,
        boolean ui) {
    enum Outcome {
        /** The installer has the order. */
        OPEN,
        /** It works; the installer may still watch it. */
        KEPT,
        /** It did not work. */
        RETURNED,
        /** It was never ordered: the release is not to be installed here. */
        REFUSED
    }

    UpdateAttempt {
        peers = List.copyOf(peers);
    }

    UpdateAttempt to(Outcome next, String why) {
        return new UpdateAttempt(order, set, want, rollout, attempt, next, why, keys, home, peers, ui);
    }

    /** Whether the installer has the order, or has installed it. */
    boolean isLive() {
        return outcome == Outcome.OPEN || outcome == Outcome.KEPT;
    }

    /** Whether the whole agent was to be exchanged. */
    boolean cold() {
        return !home.isEmpty();
    }

    /**
     * Whether it went wrong with that target, so that trying it again would be of no use.
     *
     * @param from what it would have to start from; empty if it would stay
     */
    boolean failedFor(HostTarget target, String from, String keysNow) {
        boolean same = set.equals(target.set())
                && from.equals(home)
                && (target.rollout().isEmpty() || rollout.equals(target.rollout()) && attempt == target.attempt());
        return same && (outcome == Outcome.RETURNED || outcome == Outcome.REFUSED && keysNow.equals(keys));
    }
}
