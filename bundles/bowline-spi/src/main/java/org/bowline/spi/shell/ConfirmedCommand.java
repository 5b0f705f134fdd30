package org.bowline.spi.shell;

import java.io.IOException;
import java.util.List;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;

/** A command that shows its plan and then asks for confirmation. */
public abstract class ConfirmedCommand extends DetailCommand {
    @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
    boolean yes;

    @Option(
            name = "--accept",
            description = "The consents that -y gives if the plan asks for them, separated by commas.",
            multiValued = true,
            valueToShowInHelp = "")
    List<String> accept = List.of();

    @Option(name = "--dry-run", description = "Shows the plan without changing anything.")
    boolean dry;

    /** Makes a confirmed change. */
    @FunctionalInterface
    protected interface ConfirmedAction {
        /** Passes the approval to the module that makes the change, and returns a one-line result message. */
        String run(Approval approval) throws Exception;
    }

    /**
     * Shows the plan, asks for confirmation, and runs the action. Blocks until the user answers.
     *
     * @return the exit code
     * @throws RefusedException if the plan is refused, even in a dry run
     */
    protected final int confirmAndRun(CommandOutput out, Plan plan, String question, ConfirmedAction action)
            throws Exception {
        print(out, plan, () -> PlanText.lines(plan).forEach(out::line));
        RefusedException.throwIf(plan.refused());
        if (isDryRun()) {
            return OK;
        }
        String result = action.run(confirm(out, plan, question));
        if (isHumanReadable()) { // JSON and YAML output must contain only the plan
            out.line(result);
        }
        return OK;
    }

    /**
     * Asks the user to confirm a plan that has been shown, unless {@code -y} is set. Blocks until the user answers.
     *
     * @throws UsageException if there is no terminal, or if the user does not type the plan's phrase
     * @throws RefusedException if {@code -y} is set, and the plan needs a consent that {@code --accept} does not name
     */
    protected final Approval confirm(CommandOutput out, Plan plan, String question) throws IOException, UsageException {
        if (yes) {
            Approval.accepting(String.join(",", accept)).check(plan);
        } else if (plan.phrase().isEmpty() || !out.isInteractive()) {
            out.confirm(false, question);
        } else {
            String typed = out.prompt(question + " Type \"" + plan.phrase() + "\" to confirm: ");
            if (!typed.equals(plan.phrase())) {
                throw new UsageException("The confirmation must be \"" + plan.phrase() + "\". Nothing was changed.");
            }
        }
        return Approval.of(plan);
    }

    /** Whether this is a dry run, which only shows the plan. */
    protected final boolean isDryRun() {
        return dry;
    }
}
