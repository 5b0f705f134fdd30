package org.bowline.shell.cluster;

import java.util.List;
import java.util.TreeMap;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.command.BowlineCommand;
import org.bowline.shell.command.CommandOutput;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.LogPrinter;
import org.bowline.shell.command.UsageException;

/** The commands that look into one node of the cluster. */
public final class NodeCommands {
    private NodeCommands() {}

    /** The base of these commands. */
    abstract static class NodeCommand extends BowlineCommand {
        @Argument(
                name = "host",
                description = "Its name, address or id; this host if left out.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.NodeName.class)
        List<String> words = List.of();

        /** Also applies the options behind the host. */
        final HostRow node() throws Exception {
            String named = argument(words, "host");
            return named == null ? hosts().self() : hosts().named(named);
        }
    }

    /** {@code cluster:logs}: what the programs of a node have written. */
    @Service
    @Command(scope = "cluster", name = "logs", description = "Prints what the programs of a node have written.")
    public static final class LogsCommand extends NodeCommand {
        @Option(name = "-n", aliases = "--lines", description = "How many of the last lines, up to 1000.")
        String lines = "100";

        @Option(name = "-f", aliases = "--follow", description = "Goes on with new lines until Ctrl-C.")
        boolean follow;

        @Override
        protected int run(CommandOutput out) throws Exception {
            HostId node = node().id();
            int last = number("--lines", lines, 0, LogPage.MAX_LINES);
            LogPrinter.print(
                    out, last, follow, (most, after) -> service(Clusters.class).logs(node, most, after));
            return OK;
        }
    }

    /** {@code cluster:credentials}: the secrets by which a deployer reaches what a node runs. */
    @Service
    @Command(
            scope = "cluster",
            name = "credentials",
            description = "Prints a secret of a node, such as its kubeconfig.")
    public static final class CredentialsCommand extends NodeCommand {
        @Option(name = "--name", description = "Which one, if the node has several.", valueToShowInHelp = "")
        String name = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow node = node();
            TreeMap<String, String> all = new TreeMap<>(service(Clusters.class).credentials(node.id(), out.actor()));
            if (all.isEmpty()) {
                out.warn(node.name() + " has no credentials.");
                return Refusal.NOT_FOUND.exitCode();
            }
            String text = all.get(name.isEmpty() && all.size() == 1 ? all.firstKey() : name);
            if (text == null) {
                throw new UsageException("Say with --name which one: " + String.join(", ", all.keySet()) + ".");
            }
            text.lines().forEach(line -> out.line("%s", line));
            return OK;
        }
    }
}
