package org.bowline.update.host;

import java.util.List;
import org.bowline.api.identity.HostId;
import org.bowline.update.state.DesiredReleases;

/**
 * This host's most recent attempt to install a target.
 *
 * @param order the ID of the install request; empty if none was submitted
 * @param set the identifier of the target
 * @param rollout the ID of the rollout; empty if the host followed the group's desired state
 * @param reason the human-readable cause of the failure
 * @param keys the fingerprint of the publisher keys at the time of the attempt
 * @param home the installation directory to restart from; empty if no restart was needed
 * @param peers the hosts that were reachable before the attempt
 * @param ui whether the Local UI responded before the attempt
 */
record UpdateAttempt(
        String order,
        String set,
        DesiredReleases want,
        String rollout,
        int attempt,
        Outcome outcome,
        String reason,
        String keys,
        String home,
        List<HostId> peers,
        boolean ui) {
    enum Outcome {
        /** The request has been submitted to the installer. */
        OPEN,
        /** The installation succeeded; the installer may still be monitoring it. */
        KEPT,
        /** The installation failed and was rolled back. */
        RETURNED,
        /** This host refused the release, so no request was submitted. */
        REFUSED
    }

    UpdateAttempt {
        peers = List.copyOf(peers);
    }

    UpdateAttempt withOutcome(Outcome next, String newReason) {
        return new UpdateAttempt(order, set, want, rollout, attempt, next, newReason, keys, home, peers, ui);
    }

    /** Returns whether the installation is in progress or has succeeded. */
    boolean isLive() {
        return outcome == Outcome.OPEN || outcome == Outcome.KEPT;
    }

    /** Returns whether the attempt replaces the whole agent. */
    boolean replacesAgent() {
        return !home.isEmpty();
    }

    /**
     * Returns whether this was a failed attempt at the given target, in which case retrying is pointless.
     *
     * @param from the installation directory to restart from; empty if no restart is needed
     */
    boolean failedFor(HostTarget target, String from, String currentKeys) {
        boolean same = set.equals(target.set())
                && from.equals(home)
                && (target.rollout().isEmpty() || (rollout.equals(target.rollout()) && attempt == target.attempt()));
        return same && (outcome == Outcome.RETURNED || (outcome == Outcome.REFUSED && currentKeys.equals(keys)));
    }
}
