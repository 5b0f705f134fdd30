package org.bowline.spi.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;

/** A command that shows its plan first, and then asks. */
public abstract class ConfirmedCommand extends DetailCommand {
    @Option(name = "-y", aliases = "--yes", description = "Does not ask.")
    boolean yes;

    @Option(name = "--dry-run", description = "Only shows the plan.")
    boolean dry;

    /**
     * What is to be confirmed.
     *
     * @param record for programs
     * @param lines the same for people
     * @param refused why it cannot be done; empty if it can
     */
    protected record Plan(Object record, List<String> lines, Optional<Reason> refused) {
        public Plan {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Shows the plan, asks, and does it.
     *
     * @param action returns one line of what is true then
     * @return the exit code
     */
    protected final int carryOut(CommandOutput out, Plan plan, String question, Callable<String> action)
            throws Exception {
        print(out, plan.record(), () -> plan.lines().forEach(out::line));
        RefusedException.throwIf(plan.refused());
        if (isDry()) {
            return OK;
        }
        out.confirm(yes, question);
        String result = action.call();
        if (isForPeople()) { // a program reads the plan, and nothing behind it
            out.line(result);
        }
        return OK;
    }

    /** Whether only the plan is to be shown. */
    protected boolean isDry() {
        return dry;
    }
}
