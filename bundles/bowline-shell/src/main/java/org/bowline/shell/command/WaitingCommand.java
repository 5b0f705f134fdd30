package org.bowline.shell.command;

import java.time.Duration;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.plan.Plan;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;

/** A command that starts a change after confirmation, and can wait for its result. */
public abstract class WaitingCommand extends ConfirmedCommand {
    @Option(
            name = "--wait",
            description = "Seconds to wait for the hosts. Exits with code 8 on timeout, or 9 if a host fails.")
    String wait = "0";

    /** Waits for the result, and returns the exit code. */
    protected interface Follower {
        int follow(Duration limit) throws Exception;
    }

    /** Shows the plan, asks for confirmation, starts the change, and waits up to {@code --wait} seconds. */
    protected final int carryOut(
            CommandOutput out, Plan plan, String question, ConfirmedAction action, Follower follower) throws Exception {
        Duration limit = waitTime(wait);
        int code = confirmAndRun(out, plan, question, action);
        return code != OK || isDryRun() || limit.isZero() ? code : follower.follow(limit);
    }
}
