package org.bowline.monitoring.status;

import static org.bowline.spi.monitoring.AreaSummary.count;
import static org.bowline.spi.monitoring.AreaSummary.names;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SummaryRule;

/** Summarises the hosts and the cluster, which every host knows without asking a leader. */
final class GroupSummaries {
    private GroupSummaries() {}

    /**
     * @param updating whether a rollout is running, during which the versions are expected to differ
     * @param restarting the hosts that are expected to be unreachable or starting
     */
    static AreaSummary hosts(List<HostRow> hosts, boolean updating, Set<HostId> restarting) {
        String figure = count(hosts.size(), "host");
        return SummaryRule.firstMatch(rules(hosts, updating, restarting), hosts, Area.HOSTS, figure)
                .orElseGet(() -> new AreaSummary(Area.HOSTS, State.OK, figure, "Healthy", describeLeaders(hosts)));
    }

    private static String describeLeaders(List<HostRow> hosts) {
        List<HostRow> leaders = hosts.stream().filter(HostRow::leader).toList();
        return hosts.size() == 1 ? "Not linked to any host" : "Led by " + namesOf(leaders);
    }

    /** Returns the conditions, most important first. */
    private static List<SummaryRule<HostRow>> rules(List<HostRow> hosts, boolean updating, Set<HostId> restarting) {
        String version = hosts.stream()
                .max(Comparator.comparing(HostRow::self))
                .map(HostRow::version)
                .orElse("");
        Predicate<HostRow> isRestarting = health("healthy").negate().and(host -> restarting.contains(host.id()));
        Predicate<HostRow> shouldRun = isRestarting.negate();
        return List.of(
                rule(shouldRun.and(health("unreachable")), State.DOWN, "%d unreachable", "No contact with "),
                rule(
                        shouldRun.and(health("healthy").negate()),
                        State.WARNING,
                        "%d unhealthy",
                        "A health check fails on "),
                rule(
                        content("not-synced").and(host -> !restarting.contains(host.id())),
                        State.WARNING,
                        "%d not synced",
                        "Content is missing on "),
                rule(host -> host.clock().isPresent(), State.WARNING, "Clocks differ", "The clock is off on "),
                rule(
                        host -> !host.version().equals(version),
                        updating ? State.BUSY : State.WARNING,
                        "Versions differ",
                        "Another version of Bowline runs on "),
                rule(isRestarting.or(content("not-synced")), State.BUSY, "%d restarting", "Waiting for "),
                rule(content("syncing"), State.BUSY, "Syncing", "Content is being copied to "));
    }

    /** @param detail is followed by the names of the affected hosts */
    private static SummaryRule<HostRow> rule(Predicate<HostRow> applies, State state, String label, String detail) {
        return new SummaryRule<>(applies, state, label, affected -> detail + namesOf(affected));
    }

    private static Predicate<HostRow> health(String state) {
        return host -> host.health().state().equals(state);
    }

    private static Predicate<HostRow> content(String state) {
        return host -> host.content().state().equals(state);
    }

    static String namesOf(List<HostRow> hosts) {
        return names(hosts.stream().map(HostRow::name).toList());
    }

    static AreaSummary cluster(ClusterView view) {
        return view.cluster()
                .map(GroupSummaries::cluster)
                .orElse(new AreaSummary(
                        Area.CLUSTER, State.NONE, "None", "Not created", "Applications need a cluster"));
    }

    static AreaSummary cluster(ClusterView.Details cluster) {
        String figure = count(cluster.nodes().size(), "node");
        boolean shouldRun =
                cluster.state() != ClusterView.State.FORMING && cluster.state() != ClusterView.State.DELETING;
        Optional<ClusterHealth> down =
                cluster.health().filter(health -> shouldRun && health.state() == ClusterHealth.State.DOWN);
        if (down.isPresent()) {
            return new AreaSummary(
                    Area.CLUSTER, State.DOWN, figure, "Down", down.get().reason());
        }
        if (cluster.degraded().isPresent()) {
            return new AreaSummary(
                    Area.CLUSTER,
                    State.WARNING,
                    figure,
                    "Degraded",
                    cluster.degraded().get());
        }
        List<String> failing = cluster.nodes().stream()
                .filter(node -> node.state() == NodeState.FAILED || node.state() == NodeState.AWAY)
                .map(ClusterView.Node::name)
                .toList();
        if (!failing.isEmpty()) {
            return new AreaSummary(Area.CLUSTER, State.WARNING, figure, "Degraded", "Not running: " + names(failing));
        }
        State state = switch (cluster.state()) {
            case RUNNING -> State.OK;
            case UPGRADE_STOPPED -> State.WARNING;
            case FORMING, SCALING, UPGRADING, ROTATING, DELETING -> State.BUSY;
        };
        return new AreaSummary(
                Area.CLUSTER, state, figure, label(cluster.state()), cluster.name() + ", " + cluster.provider());
    }

    private static String label(ClusterView.State state) {
        return switch (state) {
            case RUNNING -> "Running";
            case UPGRADE_STOPPED -> "Upgrade stopped";
            case FORMING -> "Forming";
            case SCALING -> "Scaling";
            case UPGRADING -> "Upgrading";
            case ROTATING -> "Rotating keys";
            case DELETING -> "Deleting";
        };
    }
}
