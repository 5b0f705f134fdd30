package org.bowline.backup.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.FileCompleter;
import org.bowline.backup.Backups;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.RequiresRole;
import org.jspecify.annotations.Nullable;

/** {@code host:backup}: writes everything that a new machine needs to replace this host. */
@Service
@RequiresRole(Role.ADMIN)
@Command(
        scope = "host",
        name = "backup",
        description = "Writes a backup of this host and its group's state." + " It contains the host's private key.")
public final class HostBackupCommand extends BowlineCommand {
    @Option(name = "--no-content", description = "Omits the content; the restored host will fetch it from other hosts.")
    boolean noContent;

    @Option(
            name = "-o",
            aliases = "--output",
            description = "The file to create on the agent's machine. Default: standard output.")
    @Completion(FileCompleter.class)
    @Nullable
    String output;

    @Override
    protected int run(CommandOutput out) throws Exception {
        Backups backups = service(Backups.class);
        write(out, output, bytes -> backups.write(!noContent, bytes, out.actor()));
        return OK;
    }
}
