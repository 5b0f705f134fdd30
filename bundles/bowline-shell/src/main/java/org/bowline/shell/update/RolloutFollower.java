package org.bowline.shell.update;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.ConditionWait;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ServiceLookup;

/**
 * Follows a rollout and prints each host's state changes.
 *
 * @param updates the update service at the time of the call; the rollout may replace its module
 */
record RolloutFollower(CommandOutput out, Updates updates, ServiceLookup services) {
    /**
     * Waits until the rollout finishes or stops.
     *
     * @return the exit code: 9 if the rollout stopped or did not reach every host, 5 if it failed or was rolled back
     */
    int follow(String id, Duration limit) throws InterruptedException {
        if (!ConditionWait.until(updates::watch, () -> isFinished(id), limit)) {
            out.warn("The rollout is still in progress. Check update:status.");
            return BowlineCommand.TIMEOUT;
        }
        Optional<RolloutView> last = newest().filter(rollout -> rollout.id().equals(id));
        if (last.isEmpty()) {
            out.warn("Rollout " + id + " was superseded by another rollout.");
            return BowlineCommand.PARTIAL_FAILURE;
        }
        return outcome(last.get());
    }

    /** Returns the latest rollout, or empty if there is none or the update module is being replaced. */
    Optional<RolloutView> newest() {
        return services.query(Updates.class, Updates::view)
                .flatMap(view -> view.rollout().stream())
                .findFirst();
    }

    private boolean isFinished(String id) {
        Optional<RolloutView> now = newest();
        if (now.isEmpty()) {
            return false;
        }
        if (!now.get().id().equals(id)) {
            return true;
        }
        for (HostRollout lane : now.get().lanes()) {
            String reason = lane.reason().map(text -> ": " + text).orElse("");
            out.progressOf(lane.host(), "  %s %s%s", lane.name(), state(lane), reason);
        }
        return switch (now.get().state()) {
            case RUNNING, PAUSED -> false;
            case STOPPED, DONE, ENDED -> true;
        };
    }

    private int outcome(RolloutView rollout) {
        String reason = rollout.reason().map(text -> " " + text).orElse("");
        switch (rollout.state()) {
            case DONE:
                return done(rollout);
            case ENDED:
                out.warn("The rollout has ended, and all hosts are running their previous versions." + reason);
                return BowlineCommand.REFUSED;
            default:
                out.warn("The rollout has stopped." + reason
                        + "\nRun update:resume to continue, or update:rollback to undo it.");
                return BowlineCommand.PARTIAL_FAILURE;
        }
    }

    private int done(RolloutView rollout) {
        List<HostRollout> notUpdated = rollout.lanes().stream()
                .filter(lane -> lane.state() != HostRollout.State.DONE)
                .toList();
        List<HostRollout> failed =
                notUpdated.stream().filter(RolloutFollower::failed).toList();
        String unreachable = notUpdated.stream()
                .filter(lane -> !failed(lane))
                .map(HostRollout::name)
                .collect(Collectors.joining(", "));
        out.progress(
                failed.isEmpty()
                        ? "%s is installed on all reachable hosts."
                        : "%s is installed on all reachable hosts except those that failed.",
                rollout.title());
        failed.forEach(lane -> out.warn(failure(lane)));
        if (!failed.isEmpty()) {
            out.warn(
                    rollout.release().isPresent()
                            ? "Fix the problem, then apply the release again."
                            : "The failed hosts will try again with the next rollout.");
        }
        if (!unreachable.isEmpty()) {
            out.warn(unreachable + " will be updated after reconnecting.");
        }
        return notUpdated.isEmpty() ? BowlineCommand.OK : BowlineCommand.PARTIAL_FAILURE;
    }

    private static boolean failed(HostRollout lane) {
        return lane.state() == HostRollout.State.RETURNED || lane.state() == HostRollout.State.REFUSED;
    }

    private static String failure(HostRollout lane) {
        return lane.name()
                + (lane.state() == HostRollout.State.REFUSED ? " refused the release" : " rolled back")
                + lane.reason().map(text -> ": " + text).orElse("");
    }

    static ColouredText state(HostRollout lane) {
        boolean moving = switch (lane.state()) {
            case WAITING, STAGING, INSTALLING -> true;
            case DONE, AWAY, RETURNED, REFUSED -> false;
        };
        return ColouredText.state(lane.state(), lane.state() == HostRollout.State.DONE, moving);
    }
}
