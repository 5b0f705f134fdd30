package org.bowline.spi.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;

/** A command that shows its plan and then asks for confirmation. */
public abstract class ConfirmedCommand extends DetailCommand {
    @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
    boolean yes;

    @Option(name = "--dry-run", description = "Shows the plan without changing anything.")
    boolean dry;

    /**
     * The plan that the user confirms.
     *
     * @param record the plan for JSON and YAML output
     * @param lines the plan as human-readable lines
     * @param refused why the action would be refused; empty if it is allowed
     */
    protected record Plan(Object record, List<String> lines, Optional<Reason> refused) {
        public Plan {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Shows the plan, asks for confirmation, and runs the action.
     *
     * @param action makes the change, and returns a one-line result message
     * @return the exit code
     */
    protected final int confirmAndRun(CommandOutput out, Plan plan, String question, Callable<String> action)
            throws Exception {
        print(out, plan.record(), () -> plan.lines().forEach(out::line));
        RefusedException.throwIf(plan.refused());
        if (isDryRun()) {
            return OK;
        }
        out.confirm(yes, question);
        String result = action.call();
        if (isHumanReadable()) { // JSON and YAML output must contain only the plan
            out.line(result);
        }
        return OK;
    }

    /** Whether this is a dry run, which only shows the plan. */
    protected boolean isDryRun() {
        return dry;
    }
}
