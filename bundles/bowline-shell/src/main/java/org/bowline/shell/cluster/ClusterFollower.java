package org.bowline.shell.cluster;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.ConditionWait;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Node;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.LinkedHosts;

/**
 * Follows the cluster until its nodes have settled, and prints each new state of a node.
 *
 * @param hosts tells which hosts have not left the cluster yet
 */
record ClusterFollower(CommandOutput out, Clusters clusters, Supplier<LinkedHosts> hosts) {
    static final String STOPPED =
            "The upgrade has stopped at the node that failed. Look at its cluster:logs, or go back with cluster:rollback.";

    /**
     * Waits for the end.
     *
     * @return the exit code
     */
    int follow(Duration limit) throws InterruptedException {
        if (!ConditionWait.until(clusters::watch, this::isOver, limit)) {
            out.warn("It still goes on: look at cluster:status.");
            return BowlineCommand.TIMEOUT;
        }
        ClusterView view = clusters.view();
        if (view.cluster().isEmpty()) {
            return deleted();
        }
        if (view.cluster().get().state() == ClusterView.State.UPGRADE_STOPPED) {
            out.warn(STOPPED);
            return BowlineCommand.PARTLY;
        }
        int nodes = view.cluster().get().nodes().size();
        out.progress("%s has %d node%s.", view.cluster().get().name(), nodes, nodes == 1 ? "" : "s");
        return exitCode(view);
    }

    /** Does not wait for hosts that are away. */
    private int deleted() {
        String away = hosts.get().rows().stream()
                .filter(host -> host.status() == HostRow.Status.DELETING)
                .map(HostRow::name)
                .collect(Collectors.joining(", "));
        if (away.isEmpty()) {
            out.progress("There is no cluster; its hosts are Ready.");
            return BowlineCommand.OK;
        }
        out.progress(
                "There is no cluster. Not Ready yet, for they cannot be reached: %s. Each ends its"
                        + " part when it returns.",
                away);
        return BowlineCommand.PARTLY;
    }

    private boolean isOver() {
        ClusterView view = clusters.view();
        view.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .forEach(node -> out.progressOf(
                        node.host(),
                        "  %s %s%s",
                        node.name(),
                        state(node),
                        node.reason().isEmpty() ? "" : ": " + node.reason()));
        return view.rests();
    }

    /** The exit code for this view: 9 if a node is away or does not run. */
    static int exitCode(ClusterView view) {
        boolean whole = view.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .allMatch(node -> node.state() == NodeState.RUNNING || isChanging(node));
        return whole ? BowlineCommand.OK : BowlineCommand.PARTLY;
    }

    static ColouredText state(Node node) {
        return ColouredText.state(node.state(), node.state() == NodeState.RUNNING, isChanging(node));
    }

    private static boolean isChanging(Node node) {
        return switch (node.state()) {
            case WAITING, JOINING, STARTING, UPGRADING, LEAVING -> true;
            case RUNNING, FAILED, AWAY -> false;
        };
    }
}
