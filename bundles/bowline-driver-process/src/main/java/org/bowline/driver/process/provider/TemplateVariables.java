package org.bowline.driver.process.provider;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;

/**
 * Provides the values of the template variables for one command.
 *
 * @param own this host's assignment
 * @param peer the joining or leaving node, if the command concerns one
 * @param context the host-specific values
 * @param lists the provider's node lists
 * @param expanded the total number of characters returned so far
 */
record TemplateVariables(
        Assignment own, Optional<Peer> peer, NodeContext context, Map<String, NodeList> lists, AtomicLong expanded) {
    /** The variable for the cluster secret, which must not appear in facts or command arguments. */
    static final String SECRET = "cluster.secret";

    private static final int MAX_EXPANDED = 2 << 20; // characters

    private static final Set<String> BUILT_IN = Set.of(
            "cluster.id",
            "cluster.name",
            SECRET,
            "first",
            "files",
            "data",
            "java",
            "control-plane.addresses",
            "worker.addresses");

    TemplateVariables(Assignment own, Optional<Peer> peer, NodeContext context, Map<String, NodeList> lists) {
        this(own, peer, context, lists, new AtomicLong());
    }

    /** Returns the names of all variables, including the provider's node lists. */
    static Set<String> names(boolean withPeer, Set<String> lists) {
        Set<String> names = new TreeSet<>(BUILT_IN);
        names.addAll(lists);
        NodeProperty.variables("node").forEach(names::add);
        if (withPeer) {
            NodeProperty.variables("peer").forEach(names::add);
        }
        return names;
    }

    /** @throws UncheckedIOException if the total size of all values is too large */
    String value(String variable) {
        String value = lookUp(variable);
        if (expanded.addAndGet(value.length()) > MAX_EXPANDED) {
            throw new UncheckedIOException(
                    ProviderStore.invalid("The variables in provider.yaml expand to more than 2 MiB"));
        }
        return value;
    }

    private String lookUp(String variable) {
        return switch (variable) {
            case "cluster.id" -> own.cluster();
            case "cluster.name" -> own.name();
            case SECRET -> own.secret();
            case "first" -> String.valueOf(own.first());
            case "files" -> context.files().toString();
            case "data" -> context.data().toString();
            case "java" ->
                Path.of(System.getProperty("java.home"), "bin", "java").toString();
            case "control-plane.addresses" -> addresses(NodeRole.CONTROL_PLANE);
            case "worker.addresses" -> addresses(NodeRole.WORKER);
            default -> ofNode(variable);
        };
    }

    private String ofNode(String variable) {
        if (variable.startsWith("node.")) {
            return NodeProperty.of(variable, own.self());
        }
        return variable.startsWith("peer.")
                ? NodeProperty.of(variable, peer.orElseThrow())
                : Objects.requireNonNull(lists.get(variable)).of(own.nodes());
    }

    private String addresses(NodeRole role) {
        return own.nodes().stream()
                .filter(node -> node.role() == role)
                .map(Peer::address)
                .collect(Collectors.joining(","));
    }
}
