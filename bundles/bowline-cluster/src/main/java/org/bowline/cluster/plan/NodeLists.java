package org.bowline.cluster.plan;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;

/** Creates, adds and removes the nodes of a cluster. Pure logic. */
final class NodeLists {
    private static final int MAX_NAME_LENGTH = 63; // a DNS label, RFC 1123

    private NodeLists() {}

    /**
     * Creates waiting nodes, sorted by role (control plane first) and host name.
     *
     * @param existing the nodes whose names and numbers are taken, including those that are leaving
     */
    static List<Node> create(GroupView view, List<Node> existing, Map<HostId, NodeRole> roles) {
        Set<String> names = new HashSet<>();
        Set<Integer> numbers = new HashSet<>();
        for (Node node : existing) {
            names.add(node.name());
            numbers.add(node.number());
        }
        List<HostId> hosts = new ArrayList<>(roles.keySet());
        hosts.sort(Comparator.<HostId, NodeRole>comparing(roles::get)
                .thenComparing(view::name)
                .thenComparing(HostId::value));
        List<Node> nodes = new ArrayList<>();
        int number = 0;
        for (HostId host : hosts) {
            while (!numbers.add(number)) {
                number++;
            }
            String name = nodeName(view.name(host), names);
            names.add(name);
            long link = view.member(host).map(Member::link).orElse(0L);
            nodes.add(new Node(
                    host,
                    link,
                    Objects.requireNonNull(roles.get(host)),
                    false,
                    Stage.WAITING,
                    "",
                    0,
                    name,
                    number,
                    false));
        }
        return nodes;
    }

    /** Converts a host name to a DNS label, appending {@code -2}, {@code -3} and so on if the label is taken. */
    static String nodeName(String hostName, Set<String> taken) {
        String label = Normalizer.normalize(hostName, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        String base = label.isEmpty() ? "node" : label;
        String name = withSuffix(base, "");
        for (int count = 2; taken.contains(name); count++) {
            name = withSuffix(base, "-" + count);
        }
        return name;
    }

    private static String withSuffix(String base, String suffix) {
        int length = Math.min(base.length(), MAX_NAME_LENGTH - suffix.length());
        return base.substring(0, length).replaceAll("-$", "") + suffix;
    }

    /** Whether the node might be running. A node that timed out may merely have been disconnected. */
    static boolean mayRun(Node node) {
        return node.stage() != Stage.WAITING || !node.why().isEmpty();
    }

    static Cluster with(Cluster cluster, List<Node> joining) {
        List<Node> nodes = new ArrayList<>(cluster.nodes());
        nodes.addAll(joining);
        return cluster.with(cluster.phase(), nodes);
    }

    /**
     * Removes the node immediately if it never started. Otherwise, marks it as leaving so that it is expelled first.
     */
    static Cluster without(Cluster cluster, HostId host, boolean evacuate) {
        List<Node> nodes = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            boolean leaves = node.host().equals(host);
            if (!leaves) {
                nodes.add(node);
            } else if (node.stage() != Stage.WAITING) {
                nodes.add(node.leaving(evacuate));
            }
        }
        return cluster.with(cluster.phase(), nodes);
    }
}
