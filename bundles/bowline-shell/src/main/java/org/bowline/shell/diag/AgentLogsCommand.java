package org.bowline.shell.diag;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.monitoring.Diagnostics;
import org.bowline.shell.command.BowlineCommand;
import org.bowline.shell.command.CommandOutput;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.LogPrinter;

/** {@code diag:logs}: the log of a host's agent. */
@Service
@Command(scope = "diag", name = "logs", description = "Prints the log of a host's agent, with secrets hidden.")
public final class AgentLogsCommand extends BowlineCommand {
    @Argument(
            name = "host",
            description = "Its name, address or id; without it, this host.",
            multiValued = true,
            valueToShowInHelp = "")
    @Completion(Completers.HostName.class)
    List<String> words = List.of();

    @Option(name = "-n", aliases = "--lines", description = "How many of the last lines, up to 1000.")
    String lines = "100";

    @Option(name = "-f", aliases = "--follow", description = "Goes on with new lines until Ctrl-C.")
    boolean follow;

    @Override
    protected int run(CommandOutput out) throws Exception {
        String named = argument(words, "host");
        HostId host = named == null
                ? service(Identity.class).id()
                : hosts().named(named).id();
        int last = number("--lines", lines, 0, LogPage.MAX_LINES);
        LogPrinter.print(
                out, last, follow, (most, after) -> service(Diagnostics.class).logs(host, most, after));
        return OK;
    }
}
