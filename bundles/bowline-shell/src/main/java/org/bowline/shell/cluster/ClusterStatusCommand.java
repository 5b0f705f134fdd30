package org.bowline.shell.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Candidate;
import org.bowline.api.cluster.ClusterView.Node;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ClusterDetails;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;

/** {@code cluster:status}: shows the nodes of the group's cluster, and the hosts that are not in it. */
@Service
@RequiresRole(Role.VIEWER)
@Command(
        scope = "cluster",
        name = "status",
        description =
                "Shows the cluster's health, its nodes and the available hosts. Exits with code 9 if the cluster or a node"
                        + " has a problem.")
@Examples({"cluster:status", "cluster:status --wait 600"})
public final class ClusterStatusCommand extends ListingCommand {
    /** A node of the cluster, or a host that could become one. */
    private record Row(
            HostId id, String name, String address, Optional<Node> node, ColouredText state, String problem) {
        static Row of(Node node) {
            String problem = node.reason().isEmpty() ? "" : (node.reason() + ". " + node.fix()).strip();
            problem = (node.outdated().map(title -> "Still on " + title + ". ").orElse("") + problem).strip();
            return new Row(
                    node.host(), node.name(), node.address(), Optional.of(node), ClusterFollower.state(node), problem);
        }

        static Row of(Candidate host) {
            ColouredText free = ColouredText.state("free", host.unfit().isEmpty(), true);
            String problem = CommandOutput.text(host.unfit());
            return new Row(host.host(), host.name(), host.address(), Optional.empty(), free, problem);
        }
    }

    /** The JSON form of a cluster whose driver reports details. */
    private record Detailed(@JsonUnwrapped ClusterView view, Object details) {}

    @Option(name = "--wait", description = "Seconds to wait for the nodes to settle. Exits with code 8 on timeout.")
    String wait = "0";

    @Override
    protected int run(CommandOutput out) throws Exception {
        Duration limit = waitTime(wait);
        int waited = limit.isZero() ? OK : new ClusterFollower(out, services(), this::hostNames).follow(limit);
        ClusterView view = service(Clusters.class).view();
        Optional<ClusterDetails.Report> details = details();
        if (isHumanReadable()) {
            printSummary(out, view);
            details.ifPresent(report -> report.lines().forEach(out::line));
        }
        table(out, view, details);
        if (isHumanReadable()) {
            view.cluster().ifPresent(cluster -> printStepsAfterTheft(out, cluster.afterTheft()));
        }
        if (waited != OK) {
            return waited;
        }
        if (details.filter(report -> !report.healthy()).isPresent()) {
            return PARTIAL_FAILURE;
        }
        boolean unhealthy = view.cluster().stream()
                .filter(cluster -> cluster.degraded().isPresent())
                .anyMatch(cluster -> cluster.health()
                        .filter(health -> health.state() == ClusterHealth.State.HEALTHY)
                        .isEmpty());
        return unhealthy ? PARTIAL_FAILURE : ClusterFollower.exitCode(view);
    }

    private Optional<ClusterDetails.Report> details() {
        return services()
                .query(ClusterDetails.class, ClusterStatusCommand::reportOf)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The nodes are still listed if their driver cannot report, because that is when they are needed most. */
    private static Optional<ClusterDetails.Report> reportOf(ClusterDetails driver) {
        try {
            return driver.report();
        } catch (IOException e) {
            String problem = e instanceof RefusedException refused ? refused.detail() : e.toString();
            return Optional.of(new ClusterDetails.Report(
                    List.of("The details are unknown: " + problem), List.of(), Map.of("problem", problem), false));
        }
    }

    private void printSummary(CommandOutput out, ClusterView view) {
        view.cluster().ifPresent(cluster -> printSummary(out, cluster));
        if (view.cluster().isEmpty()) {
            out.line("There is no cluster. Available providers: %s.", Providers.all(view));
            view.cannotCreate().ifPresent(reason -> out.line("%s", reason));
        }
    }

    private void printSummary(CommandOutput out, ClusterView.Details cluster) {
        boolean running = cluster.state() == ClusterView.State.RUNNING;
        boolean down = cluster.health()
                .filter(health -> health.state() == ClusterHealth.State.DOWN)
                .isPresent();
        out.line(
                "%s: %s, %s, since %s",
                cluster.name(),
                cluster.degraded()
                        .map(cause -> ColouredText.state((down ? "down (" : "degraded (") + cause + ")", false, false))
                        .orElse(ColouredText.state(
                                cluster.state(), running, cluster.state() != ClusterView.State.UPGRADE_STOPPED)),
                cluster.provider(),
                cluster.since());
        // Not the control-plane nodes: a new one does not lead yet, and one that is being replaced may still lead.
        String leaders = services().find(Pairing.class).stream()
                .flatMap(pairing -> pairing.hosts().stream())
                .filter(HostRow::leader)
                .map(HostRow::name)
                .collect(Collectors.joining(", "));
        if (cluster.state() != ClusterView.State.DELETING && !leaders.isEmpty()) {
            out.line("Leaders: %s", leaders);
        }
        if (!cluster.parameters().isEmpty()) {
            out.line(
                    "Parameters: %s",
                    cluster.parameters().entrySet().stream()
                            .filter(entry -> !entry.getValue().isEmpty())
                            .map(entry -> entry.getKey() + "=" + entry.getValue())
                            .collect(Collectors.joining(" ")));
        }
        if (cluster.state() == ClusterView.State.UPGRADE_STOPPED) {
            out.line(ClusterFollower.STOPPED);
        }
        cluster.pending().forEach(work -> out.line("%s.", work));
        if (!cluster.warning().isEmpty()) {
            out.line(cluster.warning());
        }
    }

    /** The steps remain for the life of the cluster, so the default format only refers to them. */
    private void printStepsAfterTheft(CommandOutput out, List<String> steps) {
        if (steps.isEmpty()) {
            return;
        }
        if (isWide()) {
            out.line("After the theft, you must take these steps yourself. Bowline does not know whether you have.");
            steps.forEach(step -> out.line("  %s.", step));
        } else {
            out.line(
                    "A host was removed as stolen. cluster:status -o wide lists the steps that you must take yourself.");
        }
    }

    /** Prints the nodes in the order they joined, followed by the available hosts. */
    private void table(CommandOutput out, ClusterView view, Optional<ClusterDetails.Report> details)
            throws UsageException {
        List<Row> rows = new ArrayList<>();
        view.cluster().ifPresent(cluster -> cluster.nodes().forEach(node -> rows.add(Row.of(node))));
        view.hosts().forEach(host -> rows.add(Row.of(host)));
        Table<Row> table = new Table<Row>()
                .column("host", Row::name)
                .column("address", Row::address)
                .column("role", row -> row.node().map(Node::role))
                .column("state", Row::state);
        for (ClusterDetails.Column column :
                details.map(ClusterDetails.Report::columns).orElse(List.of())) {
            Function<Row, Object> cell = row -> column.cells().getOrDefault(row.id(), "");
            if (column.wide()) {
                table.wide(column.name(), cell);
            } else {
                table.column(column.name(), cell);
            }
        }
        table.column("problem", Row::problem)
                .wide("facts", row -> row.node().map(Node::facts))
                .wide("remove", row -> row.node().map(node -> CommandOutput.describePermission(node.cannotRemove())))
                .wide("id", Row::id);
        Object record = details.<Object>map(report -> new Detailed(view, report.record()))
                .orElse(view);
        print(out, record, table, rows, "No hosts found.");
    }
}
