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
 * Follows one rollout, and prints each new state of a host.
 *
 * @param updates the module as it was at the beginning; the rollout may replace it
 */
record RolloutFollower(CommandOutput out, Updates updates, ServiceLookup services) {
    /**
     * Waits until that rollout goes on no more.
     *
     * @return the exit code: of one that is stopped or that does not have every host 9, of one that failed or was
     *     rolled back 5
     */
    int follow(String id, Duration limit) throws InterruptedException {
        if (!ConditionWait.until(updates::watch, () -> isOver(id), limit)) {
            out.warn("It still goes on: look at update:status.");
            return BowlineCommand.TIMEOUT;
        }
        Optional<RolloutView> last = newest().filter(rollout -> rollout.id().equals(id));
        if (last.isEmpty()) {
            out.warn("Another rollout took the place of " + id + ".");
            return BowlineCommand.PARTLY;
        }
        return outcome(last.get());
    }

    /** Empty also while the module of updates is being replaced. */
    Optional<RolloutView> newest() {
        return services.ask(Updates.class, Updates::view)
                .flatMap(view -> view.rollout().stream())
                .findFirst();
    }

    private boolean isOver(String id) {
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
        String why = rollout.reason().map(text -> " " + text).orElse("");
        switch (rollout.state()) {
            case DONE:
                return done(rollout);
            case ENDED:
                out.warn("It has ended; all hosts have what they had before." + why);
                return BowlineCommand.REFUSED;
            default:
                out.warn("It stands still." + why + "\nGo on with update:resume, or back with update:rollback.");
                return BowlineCommand.PARTLY;
        }
    }

    private int done(RolloutView rollout) {
        List<HostRollout> lacking = rollout.lanes().stream()
                .filter(lane -> lane.state() != HostRollout.State.DONE)
                .toList();
        List<HostRollout> failed =
                lacking.stream().filter(RolloutFollower::failed).toList();
        String away = lacking.stream()
                .filter(lane -> !failed(lane))
                .map(HostRollout::name)
                .collect(Collectors.joining(", "));
        out.progress(
                failed.isEmpty()
                        ? "%s is on every host that could be reached."
                        : "%s is on every other host that could be reached.",
                rollout.title());
        failed.forEach(lane -> out.warn(failure(lane)));
        if (!failed.isEmpty()) {
            out.warn(
                    rollout.release().isPresent()
                            ? "Order it again once that is mended."
                            : "They try again with the next order.");
        }
        if (!away.isEmpty()) {
            out.warn(away + " will have it after coming back.");
        }
        return lacking.isEmpty() ? BowlineCommand.OK : BowlineCommand.PARTLY;
    }

    private static boolean failed(HostRollout lane) {
        return lane.state() == HostRollout.State.RETURNED || lane.state() == HostRollout.State.REFUSED;
    }

    private static String failure(HostRollout lane) {
        return lane.name()
                + (lane.state() == HostRollout.State.REFUSED ? " refused it" : " went back")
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
