package org.bowline.applications.shell;

import java.io.IOException;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.RefusedException;
import org.bowline.applications.Applications;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;

/** A command that shows a plan, starts the operation after confirmation, and waits for it. */
public abstract class OperationCommand extends ConfirmedCommand {
    @Option(name = "--no-wait", description = "Returns once the operation has started. Follow it with op:watch.")
    boolean noWait;

    /** Returns 0 if the operation succeeds. A failed operation is reported as a refusal. */
    final int execute(CommandOutput out, Change change) throws Exception {
        return confirmAndRun(out, change.propose().plan(), "Continue?", approval -> {
            String id = change.propose().start(approval).operation();
            if (noWait) {
                return "Started the operation " + id + ".";
            }
            return awaitOperation(out, id, ApplicationRefusals.FAILED).title() + ": completed.";
        });
    }

    /** Looks the service up again for each call, because it may be replaced while the user reads the plan. */
    interface Change {
        Applications.Proposal propose() throws IOException;
    }

    final ReleaseName application(String id) throws RefusedException {
        return service(StatusMonitor.class).find(id).release();
    }
}
