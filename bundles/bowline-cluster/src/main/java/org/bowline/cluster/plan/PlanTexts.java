package org.bowline.cluster.plan;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.pairing.ActionPlan.Change;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** What a change would do, in words for people. */
public record PlanTexts(Snapshot snapshot, ClusterChangeChecks checks) {
    private static final String CONTENT_STAYS = "All content stays on every host that has it";

    /** Changes, what stays, and what it costs. */
    record Texts(List<Change> changes, List<String> stays, List<String> warnings) {
        Texts and(Texts other) {
            return new Texts(join(changes, other.changes), other.stays, join(warnings, other.warnings));
        }
    }

    private String name(HostId host) {
        return snapshot.view().name(host);
    }

    private static <T> List<T> join(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    Texts create(Cluster next, HostFindings found) {
        return new Texts(
                joins(next, next.nodes(), found),
                List.of("Hosts that were not chosen stay linked and Ready", CONTENT_STAYS),
                sharedAddresses(next));
    }

    Texts add(Cluster next, List<Node> joining, HostFindings found) {
        return new Texts(
                joins(next, joining, found),
                List.of("All other hosts stay as they are", CONTENT_STAYS),
                join(warnings(next), sharedAddresses(next)));
    }

    private List<Change> joins(Cluster next, List<Node> joining, HostFindings found) {
        String title = next.provider().title(); // empty if it cannot be run
        String runs = title.isEmpty() ? "" : " (" + title + ")";
        return joining.stream()
                .map(node -> new Change(
                        name(node.host()),
                        (node.role() == NodeRole.WORKER
                                        ? "becomes a worker" + runs
                                        : "becomes a control-plane node" + runs
                                                + " and leads the group like the others")
                                + found.runs(node.host())))
                .toList();
    }

    Texts remove(Cluster next, HostId host) {
        String name = name(host);
        String what = checks.reachable(host)
                ? "goes back to Ready; what it ran for the cluster ends and is erased"
                : "goes back to Ready at once, since it cannot be reached; when it returns,"
                        + " what it ran for the cluster ends and is erased";
        boolean holdsUpgrade = snapshot.cluster().flatMap(Cluster::upgrading).equals(Optional.of(host));
        List<String> upgrade = holdsUpgrade
                ? List.of("The upgrade waits for " + name + ". Without it, the next node gets the new version")
                : List.of();
        return new Texts(
                List.of(new Change(name, what)),
                List.of(name + " stays linked", CONTENT_STAYS),
                join(warnings(next), upgrade));
    }

    /** The nodes in the order in which they change. */
    Texts upgrade(Cluster now, Cluster next, HostFindings found) {
        Set<HostId> order = new LinkedHashSet<>();
        next.upgrade().steps().forEach(step -> order.add(step.host()));
        next.nodes().forEach(node -> order.add(node.host()));
        order.removeIf(host -> now.providerOf(host).equals(next.provider()));
        List<Change> changes = new ArrayList<>();
        for (HostId host : order) {
            String versions = "from " + now.providerOf(host).title() + " to "
                    + next.provider().title();
            String when = checks.reachable(host) ? "" : " when it returns";
            changes.add(new Change(name(host), "goes " + versions + when + found.runs(host)));
        }
        List<String> warnings = next.nodes().stream()
                .filter(node -> node.leads() && !checks.reachable(node.host()))
                .map(node -> name(node.host())
                        + " cannot be reached. What the cluster runs may lose its majority during the upgrade")
                .toList();
        return new Texts(
                changes,
                List.of(
                        "Every node keeps its data",
                        "The nodes change one by one, in this order. If one fails, those after it keep their version"),
                warnings);
    }

    Texts restart(HostId host) {
        String when = checks.reachable(host) ? "" : " when it returns";
        return new Texts(
                List.of(new Change(name(host), "ends what it runs and starts it again" + when)),
                List.of("It keeps its data and its role", "All other hosts stay as they are"),
                List.of());
    }

    Texts delete(Cluster next) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(name(next.by()), "alone leads the group from then on, and generates its tokens"));
        for (Node node : next.nodes()) {
            changes.add(new Change(
                    name(node.host()),
                    checks.reachable(node.host())
                            ? "goes back to Ready; what it ran ends and is erased"
                            : "shows In-Use (deleting) until it returns and ends its part"));
        }
        return new Texts(changes, List.of("All hosts stay linked", CONTENT_STAYS), List.of());
    }

    /** Nodes that do not reach each other at the addresses which they get to know. */
    private List<String> sharedAddresses(Cluster next) {
        Map<String, List<String>> hosts = new TreeMap<>();
        for (Node node : next.nodes()) {
            hosts.computeIfAbsent(snapshot.address(node.host()), address -> new ArrayList<>())
                    .add(name(node.host()));
        }
        return hosts.entrySet().stream()
                .filter(shared -> shared.getValue().size() > 1 && isForOthers(shared.getKey()))
                .map(shared -> String.join(", ", shared.getValue())
                        + " have the same address, "
                        + shared.getKey()
                        + ": set addresses in etc/bowline.yaml of each to the one"
                        + " at which the others reach it")
                .toList();
    }

    /** On loopback all agents are on one machine, which is to try things out. */
    private static boolean isForOthers(String address) {
        return IpLiteral.parse(address).filter(ip -> !ip.isLoopbackAddress()).isPresent();
    }

    private static List<String> warnings(Cluster next) {
        String warning = warning(next);
        return warning.isEmpty() ? List.of() : List.of(warning);
    }

    /** What the number of control-plane nodes costs; empty if it is odd, or none is left. */
    public static String warning(Cluster cluster) {
        long leaders = cluster.nodes().stream().filter(Node::leads).count();
        return leaders % 2 == 1 || leaders == 0
                ? ""
                : leaders
                        + " control-plane nodes withstand the loss of "
                        + (leaders / 2 - 1)
                        + ", no more than "
                        + (leaders - 1)
                        + " do: add or remove one";
    }
}
