package org.bowline.shell.update;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.spi.shell.ServiceWait;

/** Follows a rollout and prints each host's state changes. */
record RolloutFollower(CommandOutput out, ServiceLookup services) {
    /**
     * Waits until the rollout finishes or stops.
     *
     * @return the exit code: 9 if the rollout stopped or did not reach every host, 5 if it failed or was rolled back
     */
    int follow(String id, Duration limit) throws RefusedException, InterruptedException {
        out.resumeWith("update:status", "--rollout", id, "--wait", String.valueOf(Math.max(1, limit.toSeconds())));
        Optional<RolloutView> last = new ServiceWait<>(services, Updates.class, Updates::watch)
                .follow(
                        "The rollout " + id,
                        updates -> updates.view().rollout(),
                        newest -> show(newest, id),
                        newest -> !newest.id().equals(id) || isFinished(newest),
                        limit);
        if (last.isEmpty()) {
            out.warn("The rollout is still in progress. Check update:status.");
            return BowlineCommand.TIMEOUT;
        }
        if (!last.get().id().equals(id)) {
            out.warn("Rollout " + id + " was superseded by another rollout.");
            return BowlineCommand.PARTIAL_FAILURE;
        }
        return outcome(last.get());
    }

    private void show(RolloutView newest, String id) {
        if (!newest.id().equals(id)) {
            return;
        }
        for (HostRollout lane : newest.lanes()) {
            String reason = lane.reason().map(text -> ": " + text).orElse("");
            out.progressOf(lane.host(), "  %s %s%s", lane.name(), state(lane), reason);
        }
    }

    private static boolean isFinished(RolloutView rollout) {
        return switch (rollout.state()) {
            case RUNNING, PAUSED -> false;
            case STOPPED, DONE, ENDED -> true;
        };
    }

    private int outcome(RolloutView rollout) {
        String reason = rollout.reason().map(text -> " " + text).orElse("");
        return switch (rollout.state()) {
            case DONE -> done(rollout);
            case ENDED -> {
                out.warn("The rollout has ended, and all hosts are running their previous versions." + reason);
                yield BowlineCommand.REFUSED;
            }
            default -> {
                out.warn("The rollout has stopped." + reason
                        + "\nRun update:resume to continue, or update:rollback to undo it.");
                yield BowlineCommand.PARTIAL_FAILURE;
            }
        };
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
