package org.bowline.update.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.host.HostReport;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.Rollout;

/** Computes the state transitions of a rollout without committing them. */
record RolloutTransitions(RolloutHosts hosts, CanaryTimer canary, RolloutTiming timing) {
    private static final String TOO_FEW_LEADERS =
            "Waiting for the other leaders, because the site would lose its quorum if this host updated now";

    /** Returns the next state of the rollout. */
    Rollout advance(Rollout run, GroupView view, boolean frozen, long now) {
        List<HostRolloutValue> observed =
                run.lanes().stream().map(lane -> observed(run, lane, now)).toList();
        Rollout next = stopped(run.with(observed));
        boolean canaryOver = canary.update(next);
        if (next.state() != State.RUNNING) {
            return next;
        }
        List<HostRolloutValue> open =
                next.lanes().stream().filter(lane -> !settled(next, lane)).toList();
        if (open.isEmpty()) {
            return ended(next);
        }
        return frozen ? next : next.with(released(next, open, view, canaryOver, now));
    }

    /** Returns a copy of the lane that reflects the host's current state. */
    private HostRolloutValue observed(Rollout run, HostRolloutValue lane, long now) {
        Optional<HostReport> report = hosts.report(lane.host(), run);
        boolean unreachable = unreachable(lane);
        if (!lane.released()) {
            return unreachable
                    ? lane.withState(HostRollout.State.AWAY, "The host is unreachable", now)
                    : lane.withState(HostRollout.State.WAITING, "", now);
        }
        if (report.isPresent() && isFailure(report.get().state())) {
            return lane.withState(report.get().state(), report.get().reason(), now);
        }
        boolean accepted = !unreachable || canary.hasElapsed(run);
        if (report.isPresent() && report.get().state() == HostRollout.State.DONE && accepted) {
            return lane.withState(HostRollout.State.DONE, "", now);
        }
        boolean done = lane.state() == HostRollout.State.DONE && accepted;
        if (lane.failed() || (done && report.isEmpty())) {
            return lane; // unchanged until the host reports a different state
        }
        return unreachable
                ? lane.withState(HostRollout.State.AWAY, "The host is unreachable", now)
                : lane.withState(HostRollout.State.STAGING, "", now);
    }

    /** A host stays marked as unreachable until it reconnects, so that a new leader does not wait for it again. */
    private boolean unreachable(HostRolloutValue lane) {
        return lane.state() == HostRollout.State.AWAY ? !hosts.reachable(lane.host()) : hosts.timedOut(lane.host());
    }

    private static boolean isFailure(HostRollout.State state) {
        return state == HostRollout.State.RETURNED || state == HostRollout.State.REFUSED;
    }

    /** Stops a rollout that has exceeded its failure limit. */
    private Rollout stopped(Rollout run) {
        boolean canStop = run.state() == State.RUNNING || run.state() == State.PAUSED;
        if (!canStop) {
            return run;
        }
        List<HostRolloutValue> failed =
                run.lanes().stream().filter(HostRolloutValue::failed).toList();
        if (failed.size() <= run.maxFailures()) {
            return lostCanary(run)
                    .map(lane ->
                            run.to(State.STOPPED, lane.name() + " has been unreachable since it started installing"))
                    .orElse(run);
        }
        String reason = failed.get(0).failure();
        boolean onlyTried =
                run.lanes().stream().filter(HostRolloutValue::released).allMatch(HostRolloutValue::failed);
        return run.to(onlyTried && !run.isRollback() ? State.ENDED : State.STOPPED, reason);
    }

    /** Returns the canary if it started installing and has since been unreachable for too long. */
    private Optional<HostRolloutValue> lostCanary(Rollout run) {
        return run.lanes().stream()
                .filter(lane -> lane.lost() && hosts.lost(lane.host()))
                .filter(lane -> !isProven(run))
                .findFirst();
    }

    /** Returns whether the target is known to work: it runs on at least one host, or this is a rollback. */
    private static boolean isProven(Rollout run) {
        return run.isRollback() || anyDone(run.lanes());
    }

    private static boolean anyDone(List<HostRolloutValue> lanes) {
        return lanes.stream().map(HostRolloutValue::state).anyMatch(HostRollout.State.DONE::equals);
    }

    private static Rollout ended(Rollout run) {
        if (anyDone(run.lanes())) {
            return run.to(State.DONE, "");
        }
        if (run.lanes().stream().map(HostRolloutValue::state).anyMatch(HostRollout.State.STAGING::equals)) {
            return run; // all hosts are idle, so wait until one of them starts
        }
        Optional<String> failure = run.lanes().stream()
                .filter(HostRolloutValue::failed)
                .findFirst()
                .map(HostRolloutValue::failure);
        return run.to(State.ENDED, failure.orElse("No host was reachable"));
    }

    /**
     * Returns whether the rollout can stop waiting for the host. It can if the host is done, unreachable or idle, or
     * has failed within the failure limit. However, the rollout keeps waiting for an unreachable host if the release is
     * unproven and may have caused the outage, or if the host is restarting for an agent update.
     */
    private boolean settled(Rollout run, HostRolloutValue lane) {
        boolean awaited = lane.lost() && (!isProven(run) || (run.replacesAgent() && !hosts.lost(lane.host())));
        boolean unreachable = lane.state() == HostRollout.State.AWAY && !awaited;
        boolean idle = isProven(run) && hosts.idle(lane.host());
        return unreachable || idle || lane.state() == HostRollout.State.DONE || lane.failed();
    }

    /** Starts as many hosts in the current wave as the concurrency limit allows. */
    private List<HostRolloutValue> released(
            Rollout run, List<HostRolloutValue> open, GroupView view, boolean canaryOver, long now) {
        int wave = open.stream().mapToInt(HostRolloutValue::wave).min().orElseThrow();
        long active = open.stream().filter(HostRolloutValue::released).count();
        boolean first = !anyDone(run.lanes());
        List<HostRolloutValue> next = new ArrayList<>();
        for (HostRolloutValue lane : run.lanes()) {
            boolean voter = view.voters().contains(lane.host());
            long limit = first || voter || run.replacesAgent() ? 1 : timing.atOnce();
            boolean turn = lane.wave() == wave
                    && !lane.released()
                    && lane.state() == HostRollout.State.WAITING
                    && hosts.reachable(lane.host())
                    && (canaryOver || first)
                    && active < limit;
            boolean held = turn && voter && !canSpare(lane.host(), view);
            HostRolloutValue waiting = held ? lane.withState(HostRollout.State.WAITING, TOO_FEW_LEADERS, now) : lane;
            next.add(turn && !held ? lane.release(now) : waiting);
            active += turn && !held ? 1 : 0;
        }
        return next;
    }

    /**
     * Returns whether the group would keep its quorum without this voter. Voters that are installing are not counted,
     * because they may restart at any moment. With fewer than three voters, waiting cannot help, so this returns true.
     */
    private boolean canSpare(HostId voter, GroupView view) {
        long others = view.voters().stream()
                .filter(other -> !other.equals(voter))
                .filter(other -> hosts.reachable(other) && !hosts.installs(other))
                .count();
        int all = view.voters().size();
        return all < 3 || 2 * others > all;
    }
}
