package org.bowline.shell.cluster;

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
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.plan.Plan;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;

/** The commands that change the group's cluster. Each shows its plan and then asks for confirmation. */
public final class ClusterChangeCommands {
    private static final String STOLEN =
            "Unlinks the host at once, restores its volumes from snapshots, and rotates the keys. For admins only.";

    private ClusterChangeCommands() {}

    /** The base class of the commands that change the cluster. */
    abstract static class ClusterChangeCommand extends WaitingCommand {
        /** @param startedMessage the message to print once the change has been accepted */
        final int submit(CommandOutput out, ClusterChange change, String question, String startedMessage)
                throws Exception {
            Clusters clusters = service(Clusters.class);
            Clusters.Guard allowed = view -> ClusterRoles.require(role(), change, view);
            allowed.check(clusters.view());
            Plan plan = clusters.plan(change, out.actor());
            int exitCode = carryOut(
                    out,
                    plan,
                    question,
                    approval -> {
                        // The cluster may have changed since the role was checked.
                        clusters.change(change, approval, out.actor(), allowed);
                        return startedMessage + followHint("cluster:status");
                    },
                    limit -> new ClusterFollower(out, services(), this::hostNames).follow(change, limit));
            if (change instanceof ClusterChange.Departure departure && departure.stolen() && !isDryRun()) {
                services()
                        .find(Clusters.class)
                        .flatMap(current -> current.view().cluster())
                        .ifPresent(cluster -> cluster.afterTheft().forEach(step -> out.warn(step + ".")));
            }
            return exitCode;
        }
    }

    /** The base class of the commands that assign roles to hosts. */
    abstract static class NodesCommand extends ClusterChangeCommand {
        @Option(
                name = "--control-plane",
                description = "The control-plane nodes. Separate hosts with commas, or repeat the option.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        List<String> controlPlane = List.of();

        @Option(
                name = "--worker",
                description = "The workers. Separate hosts with commas, or repeat the option.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        List<String> workers = List.of();

        /** Returns the hosts named in the options, with their roles. */
        final Map<HostId, NodeRole> nodes() throws Exception {
            Map<HostId, NodeRole> nodes = new LinkedHashMap<>();
            addTo(nodes, controlPlane, NodeRole.CONTROL_PLANE);
            addTo(nodes, workers, NodeRole.WORKER);
            return nodes;
        }

        private void addTo(Map<HostId, NodeRole> nodes, List<String> names, NodeRole role) throws Exception {
            for (String name : String.join(",", names).split(",")) {
                boolean named = !name.isBlank(); // ignore extra commas
                if (named && nodes.put(hosts().resolve(name.strip()).id(), role) != null) {
                    throw new UsageException(name.strip() + " is listed twice. A host can have only one role.");
                }
            }
        }
    }

    /** The base class of the commands that act on one node. */
    abstract static class OneNodeCommand extends ClusterChangeCommand {
        @Argument(name = "host", description = "The node's name, address or id.", multiValued = true)
        @Completion(Completers.NodeName.class)
        List<String> words;

        final HostRow node() throws Exception {
            return hosts().resolve(required(words, "host"));
        }
    }

    /** {@code cluster:create}: creates a cluster from linked hosts, or a single-node cluster on this host. */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "cluster",
            name = "create",
            description = "Creates the site's cluster. If no hosts are specified, this host is the only node.")
    @Examples({
        "cluster:create plant --dry-run",
        "cluster:create plant --control-plane edge-1,edge-2,edge-3 --worker edge-4"
    })
    public static final class CreateClusterCommand extends NodesCommand {
        @Argument(
                name = "name",
                description = "The cluster name: lower-case letters, digits and dashes.",
                multiValued = true)
        List<String> words;

        @Option(
                name = "--provider",
                description = "The name or digest of a Kubernetes bundle or another provider, or roles-only."
                        + " Not needed if only one has been uploaded.",
                valueToShowInHelp = "")
        @Completion(Completers.Provider.class)
        String provider = "";

        @Option(
                name = "--set",
                description = "A parameter as name=value. Repeat the option for several. --dry-run lists them all.",
                multiValued = true,
                valueToShowInHelp = "")
        @Completion(Completers.ClusterParameterName.class)
        List<String> parameters = List.of();

        @Override
        protected final int run(CommandOutput out) throws Exception {
            String name = required(words, "name");
            ClusterView view = service(Clusters.class).view();
            ClusterView.ProviderOption choice = Providers.find(view, services().find(Catalog.class), provider);
            Map<HostId, NodeRole> nodes = nodes();
            if (nodes.isEmpty()) {
                nodes.put(hosts().self().id(), NodeRole.CONTROL_PLANE);
            }
            return submit(
                    out,
                    new ClusterChange.Create(
                            name,
                            choice.driver(),
                            choice.content(),
                            nodes,
                            Parameters.parse(parameters, choice.parameters())),
                    "Create the cluster %s with %d %s?"
                            .formatted(name, nodes.size(), nodes.size() == 1 ? "host" : "hosts"),
                    "Creating the cluster " + name + ".");
        }
    }

    /** {@code cluster:configure}: changes parameters of the cluster. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "cluster", name = "configure", description = "Changes parameters of the cluster.")
    @Examples("cluster:configure address-pool=192.0.2.101-192.0.2.109")
    public static final class ConfigureClusterCommand extends ClusterChangeCommand {
        @Argument(
                name = "parameters",
                description = "The new values, as name=value. cluster:status lists the parameters.",
                multiValued = true)
        @Completion(Completers.ClusterParameterName.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            List<ClusterParameter> changeable = service(Clusters.class).view().cluster().stream()
                    .flatMap(cluster -> cluster.parameterDefinitions().stream())
                    .filter(ClusterParameter::changeable)
                    .toList();
            if (words == null || words.isEmpty()) {
                throw new UsageException("Specify the new values as name=value. " + Parameters.describe(changeable));
            }
            return submit(
                    out,
                    new ClusterChange.Configure(Parameters.parse(words, changeable)),
                    "Change the cluster's parameters?",
                    "The nodes are applying the new parameters.");
        }
    }

    /** {@code cluster:add}: adds linked hosts to the cluster. */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(scope = "cluster", name = "add", description = "Adds linked hosts to the cluster.")
    @Examples({"cluster:add --worker edge-4", "cluster:add --control-plane edge-2,edge-3"})
    public static final class AddNodesCommand extends NodesCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Map<HostId, NodeRole> nodes = nodes();
            if (nodes.isEmpty()) {
                throw new UsageException("Specify the hosts to add with --control-plane or --worker.");
            }
            String all = nodes.keySet().stream().map(hosts()::name).collect(Collectors.joining(", "));
            String startedMessage = "Adding " + all + " to the cluster.";
            return submit(out, new ClusterChange.Add(nodes), "Add " + all + " to the cluster?", startedMessage);
        }
    }

    /** {@code cluster:remove}: removes a node, even one that is permanently unreachable. */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "cluster",
            name = "remove",
            description = "Removes a node from the cluster. The host stays linked, unless it was stolen.")
    @Examples({"cluster:remove edge-4", "cluster:remove edge-4 --stolen"})
    public static final class RemoveNodeCommand extends OneNodeCommand {
        @Option(name = "--stolen", description = STOLEN)
        boolean stolen;

        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow host = node();
            String what = host.name() + (stolen ? " as stolen" : " from the cluster");
            return submit(
                    out, new ClusterChange.Remove(host.id(), stolen), "Remove " + what + "?", "Removing " + what + ".");
        }
    }

    /** {@code cluster:replace}: transfers a node's role to another host. */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "cluster",
            name = "replace",
            description = "Replaces a node with another linked host, which takes its role and its volumes.")
    @Examples({"cluster:replace edge-2 --by edge-5", "cluster:replace edge-2 --by edge-5 --stolen"})
    public static final class ReplaceNodeCommand extends ClusterChangeCommand {
        @Argument(name = "host", description = "The name, address or id of the node to replace.", multiValued = true)
        @Completion(Completers.NodeName.class)
        List<String> words;

        @Option(name = "--by", description = "The host that replaces the node.", valueToShowInHelp = "")
        @Completion(Completers.FreeHostNames.class)
        String by = "";

        @Option(name = "--stolen", description = STOLEN)
        boolean stolen;

        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow old = hosts().resolve(required(words, "host"));
            if (by.isEmpty()) {
                throw new UsageException("Use --by to specify the host that replaces " + old.name() + ".");
            }
            HostRow next = hosts().resolve(by);
            return submit(
                    out,
                    new ClusterChange.Replace(old.id(), next.id(), stolen),
                    "Replace " + old.name() + " with " + next.name() + "?",
                    "Replacing " + old.name() + " with " + next.name() + ".");
        }
    }

    /** {@code cluster:upgrade}: upgrades the nodes one at a time. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "cluster",
            name = "upgrade",
            description = "Upgrades the cluster one node at a time. Exits with code 9 if a node fails.")
    @Examples("cluster:upgrade kubernetes-1.34.4-amd64.tar")
    public static final class UpgradeClusterCommand extends ClusterChangeCommand {
        @Argument(
                name = "bundle",
                description = "The name or digest of a Kubernetes bundle or another provider.",
                multiValued = true)
        @Completion(Completers.Provider.class)
        List<String> words;

        @Option(name = "--workers-first", description = "Upgrades the workers before the control-plane nodes.")
        boolean workersFirst;

        @Override
        protected int run(CommandOutput out) throws Exception {
            CatalogItem item = ContentLookup.findUnambiguous(service(Catalog.class), required(words, "bundle"));
            return submit(
                    out,
                    new ClusterChange.Upgrade(item.digest(), workersFirst),
                    "Upgrade the cluster to %s, revision %d?".formatted(item.name(), item.revision()),
                    "The upgrade has started.");
        }
    }

    /** {@code cluster:rollback}: reverts the last upgrade. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "cluster",
            name = "rollback",
            description = "Rolls the cluster back to the version before the last upgrade.")
    @Examples("cluster:rollback")
    public static final class RollbackClusterCommand extends ClusterChangeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return submit(out, new ClusterChange.Rollback(), "Roll the cluster back?", "The rollback has started.");
        }
    }

    /** {@code cluster:rotate-keys}: replaces the cluster secret and the keys that depend on it. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "cluster", name = "rotate-keys", description = "Replaces all keys of the running cluster.")
    @Examples("cluster:rotate-keys")
    public static final class RotateKeysCommand extends ClusterChangeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return submit(out, new ClusterChange.RotateKeys(), "Rotate the keys?", "The rotation has started.");
        }
    }

    /** {@code cluster:restart}: restarts the workload of one node. */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(scope = "cluster", name = "restart", description = "Restarts the workload of a node. Its data is kept.")
    @Examples("cluster:restart edge-2")
    public static final class RestartNodeCommand extends OneNodeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            HostRow host = node();
            return submit(
                    out,
                    new ClusterChange.Restart(host.id()),
                    "Restart the workload on " + host.name() + "?",
                    "Restarting the workload on " + host.name() + ".");
        }
    }

    /**
     * {@code cluster:delete}: deletes the cluster. All hosts return to Ready, and this host becomes the only leader.
     */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "cluster",
            name = "delete",
            description = "Deletes the cluster. All hosts stay linked, and this host becomes the only leader.")
    @Examples("cluster:delete --dry-run")
    public static final class DeleteClusterCommand extends ClusterChangeCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Optional<ClusterView.Details> cluster =
                    service(Clusters.class).view().cluster();
            return submit(
                    out,
                    new ClusterChange.Delete(),
                    "Delete the cluster"
                            + cluster.map(running -> " " + running.name()).orElse("") + "?",
                    "Deleting the cluster. All hosts will return to Ready, and this host will be the only leader.");
        }
    }
}
