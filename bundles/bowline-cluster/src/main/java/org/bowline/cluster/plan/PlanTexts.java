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
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.plan.Plan.Change;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Describes the effects of a cluster change to the user. */
public record PlanTexts(Snapshot snapshot, ClusterChangeChecks checks, RoleDrivers drivers) {
    private static final String CONTENT_UNCHANGED = "Every host keeps its content";

    /** What changes, what stays the same, and any warnings. */
    record Texts(List<Change> changes, List<String> stays, List<String> warnings) {
        static final Texts NONE = new Texts(List.of(), List.of(), List.of());

        Texts and(Texts other) {
            return new Texts(join(changes, other.changes), other.stays, join(other.warnings, warnings));
        }
    }

    private String name(HostId host) {
        return snapshot.name(host);
    }

    private static <T> List<T> join(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    String title(ClusterChange change) {
        if (change instanceof ClusterChange.Create create) {
            return "Create the cluster " + create.name();
        }
        String verb = "Change";
        if (change instanceof ClusterChange.Delete) {
            verb = "Delete";
        } else if (change instanceof ClusterChange.RotateKeys) {
            verb = "Rotate the keys of";
        }
        return verb + " the cluster"
                + snapshot.cluster().map(cluster -> " " + cluster.name()).orElse("");
    }

    /** Returns the ids behind the names in a plan. The id of a new cluster is omitted, because it is random. */
    List<String> basis(Cluster next) {
        List<String> nodes = next.nodes().stream()
                .filter(node -> node.stage() != Cluster.Stage.LEAVING)
                .map(node -> node.host() + " " + node.role())
                .sorted()
                .toList();
        return List.of(
                snapshot.cluster().map(Cluster::id).orElse(""),
                String.valueOf(next.provider().content()),
                new TreeMap<>(next.provider().images()).toString(),
                nodes.toString());
    }

    Texts create(Cluster next, HostFindings found) {
        return new Texts(
                join(joins(next, next.nodes(), found), parameters(next, Map.of())),
                List.of("Hosts that were not selected stay linked and Ready", CONTENT_UNCHANGED),
                sharedAddresses(next));
    }

    Texts configure(Cluster now, Cluster next) {
        List<String> warnings = next.nodes().stream()
                .filter(node -> !checks.reachable(node.host()))
                .map(node -> name(node.host()) + " is unreachable. It applies the change when it reconnects")
                .toList();
        return new Texts(
                parameters(next, now.parameters()), List.of("Every node keeps its data and its role"), warnings);
    }

    /** Lists the parameters whose values differ from the previous ones, under the name of the cluster. */
    private List<Change> parameters(Cluster next, Map<String, String> before) {
        List<Change> changes = new ArrayList<>();
        for (ClusterParameter parameter :
                driver(next).map(RoleDriver::parameters).orElse(List.of())) {
            String old = before.getOrDefault(parameter.name(), parameter.advanced() ? parameter.defaultValue() : null);
            String value = next.parameters().get(parameter.name());
            if (value != null && !value.equals(old)) {
                String what =
                        old == null ? " is " + shown(value) : " changes from " + shown(old) + " to " + shown(value);
                changes.add(new Change("Cluster " + next.name(), parameter.name() + what));
            }
        }
        return changes;
    }

    private static String shown(String value) {
        return value.isEmpty() ? "(none)" : value;
    }

    private Optional<RoleDriver> driver(Cluster cluster) {
        return drivers.find(cluster.provider().driver());
    }

    private String cleanup(Cluster cluster) {
        return "its cluster workload is stopped and its cluster data is erased"
                + (driver(cluster).filter(RoleDriver::hasStorage).isPresent() ? ", except for its volumes" : "");
    }

    Texts add(Cluster next, List<Node> joining, HostFindings found) {
        return new Texts(
                joins(next, joining, found),
                List.of("Other hosts are not affected", CONTENT_UNCHANGED),
                join(warnings(next), sharedAddresses(next)));
    }

    private List<Change> joins(Cluster next, List<Node> joining, HostFindings found) {
        String title = next.provider().title(); // empty if the provider cannot be run
        String runs = title.isEmpty() ? "" : " (" + title + ")";
        return joining.stream()
                .map(node -> new Change(
                        name(node.host()),
                        (node.role() == NodeRole.WORKER
                                        ? "becomes a worker" + runs
                                        : "becomes a control-plane node" + runs + " and a leader of the group")
                                + found.runs(node.host())))
                .toList();
    }

    Texts remove(Cluster next, ClusterChange.Departure change) {
        if (change.stolen()) { // KeyPlans describes the rest
            return new Texts(List.of(), List.of(), warnings(next));
        }
        HostId host = change.node();
        String name = name(host);
        String what = checks.reachable(host)
                ? "goes back to Ready; " + cleanup(next)
                : "goes back to Ready immediately because it is unreachable; when it reconnects, " + cleanup(next);
        boolean holdsUpgrade = snapshot.cluster().flatMap(Cluster::upgrading).equals(Optional.of(host));
        List<String> upgrade = holdsUpgrade
                ? List.of("The upgrade is waiting for " + name + ". Removing it lets the upgrade continue")
                : List.of();
        return new Texts(
                List.of(new Change(name, what)),
                List.of(name + " stays linked", CONTENT_UNCHANGED),
                join(warnings(next), upgrade));
    }

    /** Describes an upgrade, listing the nodes in the order in which they are upgraded. */
    Texts upgrade(Cluster now, Cluster next, HostFindings found) {
        Set<HostId> order = new LinkedHashSet<>();
        next.upgrade().steps().forEach(step -> order.add(step.host()));
        next.nodes().forEach(node -> order.add(node.host()));
        order.removeIf(host -> now.providerOf(host).equals(next.provider()));
        List<Change> changes = new ArrayList<>();
        for (HostId host : order) {
            String versions = "from " + now.providerOf(host).title() + " to "
                    + next.provider().title();
            String when = checks.reachable(host) ? "" : " when it reconnects";
            changes.add(new Change(name(host), "switches " + versions + when + found.runs(host)));
        }
        List<String> warnings = next.nodes().stream()
                .filter(node -> node.leads() && !checks.reachable(node.host()))
                .map(node -> name(node.host())
                        + " is unreachable. The cluster's workload may lose its quorum during the upgrade")
                .toList();
        return new Texts(
                changes,
                List.of(
                        "Every node keeps its data",
                        "Nodes are updated one at a time, in this order. If one fails, the rest keep their version"),
                warnings);
    }

    Texts restart(HostId host) {
        String when = checks.reachable(host) ? "" : " when it reconnects";
        return new Texts(
                List.of(new Change(name(host), "restarts its cluster workload" + when)),
                List.of("The node keeps its data and its role", "Other hosts are not affected"),
                List.of());
    }

    Texts delete(Cluster next) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(name(next.by()), "becomes the only leader of the group and generates its tokens"));
        for (Node node : next.nodes()) {
            changes.add(new Change(
                    name(node.host()),
                    checks.reachable(node.host())
                            ? "goes back to Ready; " + cleanup(next)
                            : "is shown as In-Use (deleting) until it reconnects and leaves the cluster"));
        }
        return new Texts(changes, List.of("All hosts stay linked", CONTENT_UNCHANGED), List.of());
    }

    /** Warns about nodes that advertise the same address and therefore cannot reach each other. */
    private List<String> sharedAddresses(Cluster next) {
        Map<String, List<String>> hosts = new TreeMap<>();
        for (Node node : next.nodes()) {
            hosts.computeIfAbsent(snapshot.address(node.host()), address -> new ArrayList<>())
                    .add(name(node.host()));
        }
        return hosts.entrySet().stream()
                .filter(shared -> shared.getValue().size() > 1 && isNonLoopback(shared.getKey()))
                .map(shared -> String.join(", ", shared.getValue())
                        + " have the same address, "
                        + shared.getKey()
                        + ". On each host, set addresses in etc/bowline.yaml"
                        + " to an address that the other hosts can reach")
                .toList();
    }

    /** Loopback addresses are exempt: they indicate a test setup with all agents on one machine. */
    private static boolean isNonLoopback(String address) {
        return IpLiteral.parse(address).filter(ip -> !ip.isLoopbackAddress()).isPresent();
    }

    private static List<String> warnings(Cluster next) {
        String warning = warning(next);
        return warning.isEmpty() ? List.of() : List.of(warning);
    }

    /**
     * Returns a warning if the cluster has an even, non-zero number of control-plane nodes; otherwise returns an empty
     * string.
     */
    public static String warning(Cluster cluster) {
        long leaders = cluster.nodes().stream().filter(Node::leads).count();
        return leaders % 2 == 1 || leaders == 0
                ? ""
                : "%d control-plane nodes tolerate no more failures than %d. Add or remove a control-plane node"
                        .formatted(leaders, leaders - 1);
    }
}
