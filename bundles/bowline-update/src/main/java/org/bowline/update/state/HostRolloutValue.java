package org.bowline.update.state;

import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;

/**
 * One host's progress in a rollout (its "lane"), as recorded by the leader.
 *
 * @param released whether the host has been cleared to install the rollout's target
 * @param state the last state that the leader observed; {@code STAGING} covers all work in progress on the host
 * @param reason why the host is not making progress; empty if there is no problem
 * @param since when the state was entered, in epoch milliseconds according to the leader's clock
 */
public record HostRolloutValue(
        HostId host, String name, int wave, boolean released, HostRollout.State state, String reason, long since) {

    /** Returns the state of a host whose wave has not started. */
    public static HostRolloutValue waiting(HostId host, String name, int wave, long now) {
        return new HostRolloutValue(host, name, wave, false, HostRollout.State.WAITING, "", now);
    }

    public HostRolloutValue withState(HostRollout.State next, String newReason, long now) {
        return state == next && reason.equals(newReason)
                ? this
                : new HostRolloutValue(host, name, wave, released, next, newReason, state == next ? since : now);
    }

    public HostRolloutValue release(long now) {
        return new HostRolloutValue(host, name, wave, true, HostRollout.State.STAGING, "", now);
    }

    /** Returns a copy of this lane in the waiting state. */
    public HostRolloutValue reset(long now) {
        return waiting(host, name, wave, now);
    }

    /** Returns whether the host became unreachable after it was cleared to install. */
    public boolean lost() {
        return released && state == HostRollout.State.AWAY;
    }

    /** Returns whether the host rolled back or refused the release. */
    public boolean failed() {
        return state == HostRollout.State.RETURNED || state == HostRollout.State.REFUSED;
    }

    /** Returns a human-readable description of the failure. */
    public String failure() {
        return name + (state == HostRollout.State.REFUSED ? " refused the release: " : " rolled back: ") + reason;
    }
}
