package org.bowline.applications.shell;

import java.io.IOException;
import org.bowline.api.RefusedException;
import org.bowline.applications.Applications;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.OperationCommand;

/** A command that changes an application. */
public abstract class ApplicationChangeCommand extends OperationCommand {
    /** Returns 0 if the operation succeeds. A failed operation is reported as a refusal. */
    final int execute(CommandOutput out, Change change) throws Exception {
        return confirmAndRun(out, change.propose().plan(), "Continue?", approval -> {
            String id = change.propose().start(approval).operation();
            return follow(out, id, ApplicationRefusals.FAILED);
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
