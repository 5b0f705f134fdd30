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

/** The rules by which a rollout moves; they change nothing themselves. */
record RolloutTransitions(RolloutHosts hosts, CanaryTimer canary, RolloutTiming timing) {
    private static final String TOO_FEW_LEADERS =
            "Waits until the other leaders are there: without it they would be too few to decide";

    /** What becomes of the rollout now. */
    Rollout move(Rollout run, GroupView view, boolean frozen, long now) {
        List<HostRolloutValue> seen =
                run.lanes().stream().map(lane -> seen(run, lane, now)).toList();
        Rollout next = stopped(run.with(seen));
        boolean canaryOver = canary.look(next);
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

    /** A lane with the state of its host now. */
    private HostRolloutValue seen(Rollout run, HostRolloutValue lane, long now) {
        Optional<HostReport> report = hosts.report(lane.host(), run);
        boolean away = away(lane);
        if (!lane.released()) {
            return away
                    ? lane.to(HostRollout.State.AWAY, "It cannot be reached", now)
                    : lane.to(HostRollout.State.WAITING, "", now);
        }
        if (report.isPresent() && isFailure(report.get().state())) {
            return lane.to(report.get().state(), report.get().reason(), now);
        }
        boolean believed = !away || canary.over(run);
        if (report.isPresent() && report.get().state() == HostRollout.State.DONE && believed) {
            return lane.to(HostRollout.State.DONE, "", now);
        }
        boolean done = lane.state() == HostRollout.State.DONE && believed;
        if (lane.failed() || done && report.isEmpty()) {
            return lane; // until it says otherwise
        }
        return away
                ? lane.to(HostRollout.State.AWAY, "It cannot be reached", now)
                : lane.to(HostRollout.State.STAGING, "", now);
    }

    /** A host that was found away stays away until it is back: a new leader does not wait for it again. */
    private boolean away(HostRolloutValue lane) {
        return lane.state() == HostRollout.State.AWAY ? !hosts.reachable(lane.host()) : hosts.away(lane.host());
    }

    private static boolean isFailure(HostRollout.State state) {
        return state == HostRollout.State.RETURNED || state == HostRollout.State.REFUSED;
    }

    /** Stops a rollout that failed on more hosts than allowed. */
    private Rollout stopped(Rollout run) {
        boolean canStop = run.state() == State.RUNNING || run.state() == State.PAUSED;
        if (!canStop) {
            return run;
        }
        List<HostRolloutValue> failed =
                run.lanes().stream().filter(HostRolloutValue::failed).toList();
        if (failed.size() <= run.maxFailures()) {
            return lostCanary(run)
                    .map(lane -> run.to(State.STOPPED, lane.name() + " has not been heard of since it began"))
                    .orElse(run);
        }
        String why = failed.get(0).failure();
        boolean onlyTried =
                run.lanes().stream().filter(HostRolloutValue::released).allMatch(HostRolloutValue::failed);
        return run.to(onlyTried && !run.leadsBack() ? State.ENDED : State.STOPPED, why);
    }

    /** The first host, if it began and nobody has heard of it for long. */
    private Optional<HostRolloutValue> lostCanary(Rollout run) {
        return run.lanes().stream()
                .filter(lane -> lane.lost() && hosts.lost(lane.host()))
                .filter(lane -> !proven(run))
                .findFirst();
    }

    /** Whether it works on some host; what leads back worked before. */
    private static boolean proven(Rollout run) {
        return run.leadsBack() || somewhereDone(run.lanes());
    }

    private static boolean somewhereDone(List<HostRolloutValue> lanes) {
        return lanes.stream().map(HostRolloutValue::state).anyMatch(HostRollout.State.DONE::equals);
    }

    private static Rollout ended(Rollout run) {
        if (somewhereDone(run.lanes())) {
            return run.to(State.DONE, "");
        }
        if (run.lanes().stream().map(HostRolloutValue::state).anyMatch(HostRollout.State.STAGING::equals)) {
            return run; // all are idle: the first that begins ends it
        }
        Optional<String> failure = run.lanes().stream()
                .filter(HostRolloutValue::failed)
                .findFirst()
                .map(HostRolloutValue::failure);
        return run.to(State.ENDED, failure.orElse("No host could be reached"));
    }

    /**
     * Whether nobody waits for it: done, away, idle, or one of the failures that may be. A host that went away with
     * what has not done well anywhere may be away because of that; one that starts as another agent is away for a while
     * in any case.
     */
    private boolean settled(Rollout run, HostRolloutValue lane) {
        boolean awaited = lane.lost() && (!proven(run) || run.cold() && !hosts.lost(lane.host()));
        boolean away = lane.state() == HostRollout.State.AWAY && !awaited;
        boolean idle = proven(run) && hosts.idle(lane.host());
        return away || idle || lane.state() == HostRollout.State.DONE || lane.failed();
    }

    /** Lets as many hosts of the wave whose turn it is begin as may. */
    private List<HostRolloutValue> released(
            Rollout run, List<HostRolloutValue> open, GroupView view, boolean canaryOver, long now) {
        int wave = open.stream().mapToInt(HostRolloutValue::wave).min().orElseThrow();
        long active = open.stream().filter(HostRolloutValue::released).count();
        boolean first = !somewhereDone(run.lanes());
        List<HostRolloutValue> next = new ArrayList<>();
        for (HostRolloutValue lane : run.lanes()) {
            boolean voter = view.voters().contains(lane.host());
            long most = first || voter || run.cold() ? 1 : timing.atOnce();
            boolean turn = lane.wave() == wave
                    && !lane.released()
                    && lane.state() == HostRollout.State.WAITING
                    && hosts.reachable(lane.host())
                    && (canaryOver || first)
                    && active < most;
            boolean held = turn && voter && !canSpare(lane.host(), view);
            HostRolloutValue waiting = held ? lane.to(HostRollout.State.WAITING, TOO_FEW_LEADERS, now) : lane;
            next.add(turn && !held ? lane.release(now) : waiting);
            active += turn && !held ? 1 : 0;
        }
        return next;
    }

    /**
     * Whether the other leaders still decide without it; one that installs, by whichever rollout, may be gone in a
     * moment. Of two leaders neither can be spared, and a single one cannot either: there it does not help to wait.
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
