package org.bowline.shell.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterPlan;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;

/** The commands that change the group's cluster: each shows its plan first, and then asks. */
public final class ClusterChangeCommands {
    private ClusterChangeCommands() {}

    /** The base of these commands. */
    abstract static class ClusterChangeCommand extends WaitingCommand {
        /** @param begun what is true once the change was ordered */
        final int order(CommandOutput out, ClusterChange change, String question, String begun) throws Exception {
            Clusters clusters = service(Clusters.class);
            ClusterPlan plan = clusters.plan(change);
            return carryOut(
                    out,
                    new Plan(plan, lines(plan), plan.refused()),
                    question,
                    () -> {
                        clusters.change(change, out.actor());
                        return begun + " It goes on by itself: look at cluster:status.";
                    },
                    new ClusterFollower(out, clusters, this::hostNames)::follow);
        }

        private static List<String> lines(ClusterPlan plan) {
            List<String> lines = new ArrayList<>();
            plan.changes().forEach(change -> lines.add(change.host() + ": " + change.what()));
            plan.stays().forEach(line -> lines.add("Stays: " + line));
            plan.warnings().forEach(line -> lines.add("Warning: " + line));
            for (ClusterPlan.Missing missing : plan.missing()) {
                String host = missing.host().isEmpty() ? "" : missing.host() + ": ";
                lines.add("Missing: " + host + CommandOutput.text(missing.reason()));
            }
            return lines;
        }
    }

    /** The base of the commands that give roles to hosts. */
    abstract static class NodesCommand extends ClusterChangeCommand {
        @Option(
                name = "--control-plane",
                description = "Hosts that decide and lead, comma-separated or one by one.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        List<String> controlPlane = List.of();

        @Option(
                name = "--worker",
                description = "Hosts that only run what the cluster runs, comma-separated or one by one.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        List<String> workers = List.of();

        /** All hosts that the options name, with their roles. */
        final Map<HostId, NodeRole> nodes() throws Exception {
            Map<HostId, NodeRole> nodes = new LinkedHashMap<>();
            addTo(nodes, controlPlane, NodeRole.CONTROL_PLANE);
            addTo(nodes, workers, NodeRole.WORKER);
            return nodes;
        }

        private void addTo(Map<HostId, NodeRole> nodes, List<String> names, NodeRole role) throws Exception {
            for (String name : String.join(",", names).split(",")) {
                boolean named = !name.isBlank(); // a comma too many does no harm
                if (named && nodes.put(hosts().named(name.strip()).id(), role) != null) {
                    throw new UsageException(name.strip() + " is there twice: one role for each host.");
                }
            }
        }
    }

    /** The base of the commands that name one node. */
    abstract static class OneNodeCommand extends ClusterChangeCommand {
        @Argument(name = "host", description = "Its name, address or id.", multiValued = true)
        @Completion(Completers.NodeName.class)
        List<String> words;

        final HostRow node() throws Exception {
            return hosts().named(required(words, "host"));
        }
    }

    /** {@code cluster:create}: makes a cluster of linked hosts, or of this one alone. */
    @Service
    @Command(
            scope = "cluster",
            name = "create",
            description = "Creates the group's cluster; without hosts, of this one alone.")
    public static class CreateClusterCommand extends NodesCommand {
        @Argument(
                name = "name",
                description = "What to call it: lower-case letters, digits and dashes.",
                multiValued = true)
        List<String> words;

        @Option(
                name = "--provider",
                description = "What its roles run: the name or digest of a manifest or a provider, or roles-only.",
                valueToShowInHelp = "")
        @Completion(Completers.Provider.class)
        String provider = "";

        @Override
        protected final int run(CommandOutput out) throws Exception {
            String name = required(words, "name");
            ClusterView view = service(Clusters.class).view();
            ClusterView.Choice runs = Providers.find(view, services().find(Catalog.class), provider);
            Map<HostId, NodeRole> nodes = nodes();
            if (nodes.isEmpty()) {
                nodes.put(hosts().self().id(), NodeRole.CONTROL_PLANE);
            }
            return order(
                    out,
                    new ClusterChange.Create(name, runs.driver(), runs.content(), nodes),
                    "Create the cluster %s of %d hosts?".formatted(name, nodes.size()),
                    name + " is being created.");
        }
    }

    /**
     * {@code cluster:plan}: what {@code cluster:create} would do. Both take the same options, so that one word turns
     * the plan into the cluster.
     */
    @Service
    @Command(
            scope = "cluster",
            name = "plan",
            description = "Shows what cluster:create would do, and what is missing (exit code 5).")
    public static final class PlanClusterCommand extends CreateClusterCommand {
        @Override
        protected boolean isDry() {
            return true;
        }
    }

    /** {@code cluster:add}: scales up with linked hosts. */
    @Service
    @Command(scope = "cluster", name = "add", description = "Adds linked hosts to the cluster.")
    public static final class AddNodesCommand extends NodesCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Map<HostId, NodeRole> nodes = nodes();
            if (nodes.isEmpty()) {
                throw new UsageException("Which hosts? Name them with --control-plane or --worker.");
            }
            String all = nodes.keySet().stream().map(hosts()::name).collect(Collectors.joining(", "));
            String begun = all + (nodes.size() == 1 ? " joins." : " join.");
            return order(out, new ClusterChange.Add(nodes), "Add " + all + " to the cluster?", begun);
        }
    }

    /** {@code cluster:remove}: scales down by one host, also by one that will not return. */
    @Service
    @Command(scope = "cluster", name = "remove", description = "Takes a host out of the cluster; it stays linked.")
    public static final class RemoveNodeCommand extends OneNodeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow host = node();
            return order(
                    out,
                    new ClusterChange.Remove(host.id()),
                    "Remove " + host.name() + " from the cluster?",
                    host.name() + " goes back to Ready.");
        }
    }

    /** {@code cluster:replace}: another host takes the role of one that goes. */
    @Service
    @Command(scope = "cluster", name = "replace", description = "Gives the role of one host to another.")
    public static final class ReplaceNodeCommand extends ClusterChangeCommand {
        @Argument(name = "host", description = "The one that goes: its name, address or id.", multiValued = true)
        @Completion(Completers.NodeName.class)
        List<String> words;

        @Option(name = "--by", description = "The one that comes.", valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        String by = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow old = hosts().named(required(words, "host"));
            if (by.isEmpty()) {
                throw new UsageException("Replace " + old.name() + " by which host? Say it with --by.");
            }
            HostRow next = hosts().named(by);
            return order(
                    out,
                    new ClusterChange.Replace(old.id(), next.id()),
                    "Replace " + old.name() + " by " + next.name() + "?",
                    next.name() + " takes the role of " + old.name() + ".");
        }
    }

    /** {@code cluster:upgrade}: the nodes change to another version, one after the other. */
    @Service
    @Command(
            scope = "cluster",
            name = "upgrade",
            description = "Brings the cluster to another version, node by node; exit code 9 if it stops at one.")
    public static final class UpgradeClusterCommand extends ClusterChangeCommand {
        @Argument(name = "content", description = "The name or digest of a manifest or a provider.", multiValued = true)
        @Completion(Completers.Provider.class)
        List<String> words;

        @Option(name = "--workers-first", description = "Upgrades the workers before the control-plane nodes.")
        boolean workersFirst;

        @Override
        protected int run(CommandOutput out) throws Exception {
            CatalogItem item = ContentLookup.find(service(Catalog.class), required(words, "content"));
            return order(
                    out,
                    new ClusterChange.Upgrade(item.digest(), workersFirst),
                    "Upgrade the cluster to %s, revision %d?".formatted(item.name(), item.revision()),
                    "The upgrade has begun.");
        }
    }

    /** {@code cluster:rollback}: the nodes go back to the version before the last upgrade. */
    @Service
    @Command(
            scope = "cluster",
            name = "rollback",
            description = "Brings the cluster back to the version before the last upgrade.")
    public static final class RollbackClusterCommand extends ClusterChangeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return order(out, new ClusterChange.Rollback(), "Roll the cluster back?", "The rollback has begun.");
        }
    }

    /** {@code cluster:restart}: one node ends what it runs and starts it again. */
    @Service
    @Command(scope = "cluster", name = "restart", description = "Restarts what one node runs; its data stays.")
    public static final class RestartNodeCommand extends OneNodeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow host = node();
            return order(
                    out,
                    new ClusterChange.Restart(host.id()),
                    "Restart what " + host.name() + " runs?",
                    "The workload of " + host.name() + " restarts.");
        }
    }

    /** {@code cluster:delete}: all hosts go back to Ready, and this one alone leads them. */
    @Service
    @Command(
            scope = "cluster",
            name = "delete",
            description = "Deletes the cluster; all hosts stay linked, and only this one leads.")
    public static final class DeleteClusterCommand extends ClusterChangeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Optional<ClusterView.Running> cluster =
                    service(Clusters.class).view().cluster();
            return order(
                    out,
                    new ClusterChange.Delete(),
                    "Delete the cluster "
                            + cluster.map(ClusterView.Running::name).orElse("there is") + "?",
                    "All hosts go back to Ready; only this one leads them.");
        }
    }
}
