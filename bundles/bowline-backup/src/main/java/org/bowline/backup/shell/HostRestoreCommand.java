package org.bowline.backup.shell;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.FileCompleter;
import org.bowline.backup.Backups;
import org.bowline.backup.RestorePlan;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.RequiresRole;

/** {@code host:restore}: restores a backup onto this machine. */
@Service
@RequiresRole(Role.ADMIN)
@Command(
        scope = "host",
        name = "restore",
        description = "Restores the backup of a lost host onto this new machine, and restarts the agent.")
public final class HostRestoreCommand extends ConfirmedCommand {
    @Argument(
            name = "file",
            description = "A file written by host:backup. Use @FILE if the agent cannot read it.",
            multiValued = true)
    @Completion(FileCompleter.class)
    List<String> words;

    @Override
    protected int run(CommandOutput out) throws Exception {
        String file = required(words, "file");
        Backups backups = service(Backups.class);
        try (InputStream in = open(file)) {
            byte[] head = in.readNBytes(Backups.HEAD);
            RestorePlan plan = backups.plan(new ByteArrayInputStream(head));
            List<String> lines = new ArrayList<>(plan.effects());
            lines.add(0, "A backup of %s, made at %s.".formatted(plan.name(), plan.time()));
            return confirmAndRun(out, new Plan(plan, lines, plan.refused()), "Restore this backup?", () -> {
                RestorePlan done =
                        backups.restore(new SequenceInputStream(new ByteArrayInputStream(head), in), out.actor());
                done.effects().stream()
                        .filter(effect -> !lines.contains(effect))
                        .forEach(out::warn);
                return "The agent is restarting. Run link:status once it is back up.";
            });
        }
    }
}
