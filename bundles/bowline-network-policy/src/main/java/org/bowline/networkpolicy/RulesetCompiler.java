package org.bowline.networkpolicy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Translates NetworkPolicies into a {@link Ruleset}, following
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/.
 *
 * <p>Each direction has a base chain, so a connection must be accepted by both. It leads from an isolated pod to one
 * chain for its combination of policies, and from there to one chain for each policy. The traffic between a pod and its
 * own node is not forwarded, and is therefore always allowed.
 *
 * <p>An allowed connection gets a mark, with which its later packets skip the rules. The plug-in derives the marks from
 * the rules, so a change also ends the open connections that it forbids.
 */
final class RulesetCompiler {
    /** The plug-in fills the sets. An unknown address belongs to another pod than these rules assume. */
    private static final String HEAD = """
            table ip bowline-policy {
            set unknown { type ipv4_addr; }
            set closed-ingress { type ipv4_addr; }
            set closed-egress { type ipv4_addr; }
            """;

    /**
     * Each direction sets a mark of its own, because the rules can be replaced while a packet is between the two base
     * chains. The mark of another program is left alone.
     */
    private static final String MARKS = """
            chain allow-ingress {
            ct mark 0 ct mark set $ingress_checked accept
            ct mark & $mark_mask == $mark_prefix ct mark set $ingress_checked
            accept
            }
            chain allow-egress {
            ct mark $ingress_checked ct mark set $checked
            accept
            }
            """;

    /**
     * Without a connection, a packet would match no rule. A broadcast, which ends in 255 in a node's subnet, would
     * reach all pods of the node.
     */
    private static final String GUARD = """
            oifname "cni-bowline" ct state { invalid, untracked } drop
            iifname "cni-bowline" ct state { invalid, untracked } drop
            oifname "cni-bowline" ip daddr & 0.0.0.255 == 0.0.0.255 drop
            oifname "cni-bowline" ip daddr 224.0.0.0/4 drop""";

    private final ClusterState state;
    private final Map<String, String> gateways;
    private final PodIndex pods;
    private final Map<String, String> sets = new LinkedHashMap<>(); // the name by the definition
    private final Map<List<String>, Map<Integer, List<String>>> namedPorts = new HashMap<>();
    private final Map<Direction, Map<String, List<String>>> isolated = new EnumMap<>(Direction.class); // chains by UID
    private final StringBuilder chains = new StringBuilder();
    private int chainCount;

    private RulesetCompiler(ClusterState state, Map<String, String> gateways) {
        this.state = state;
        this.gateways = gateways;
        pods = new PodIndex(state);
    }

    /**
     * Returns the same result for the same objects. Does not block.
     *
     * @param gateways see {@link org.bowline.driver.kubernetes.api.NetworkAccess#gateways}
     */
    static Ruleset compile(ClusterState state, Map<String, String> gateways) {
        return new RulesetCompiler(state, gateways).run();
    }

    private Ruleset run() {
        if (state.networkPolicies().all().isEmpty()) {
            return new Ruleset(Ruleset.CLEAR, describePods(false));
        }
        for (Direction direction : Direction.values()) {
            isolated.put(direction, addPolicies(direction));
        }
        String itself = set(
                "type ipv4_addr . ipv4_addr",
                pods.all().stream()
                        .filter(pod -> Stream.of(Direction.values()).anyMatch(direction -> isIsolated(pod, direction)))
                        .flatMap(pod -> pods.addressOf(pod).stream())
                        .map(address -> address + " . " + address)
                        .toList());
        for (Direction direction : Direction.values()) {
            addBaseChain(direction, itself);
        }
        StringBuilder text =
                new StringBuilder(describeNamespaces()).append(Ruleset.CLEAR).append(HEAD);
        sets.forEach((definition, name) -> text.append("set %s { %s }\n".formatted(name, definition)));
        text.append(MARKS).append(chains).append("}\n");
        return new Ruleset(text.toString(), describePods(true));
    }

    private Map<String, List<String>> addPolicies(Direction direction) {
        Map<String, List<String>> chainsByPod = new HashMap<>();
        for (NetworkPolicy policy : state.networkPolicies().all()) {
            List<Pod> selected = direction.appliesTo(policy) ? pods.selectedBy(policy) : List.of();
            if (!selected.isEmpty()) {
                String chain = addChain("policy", rules(policy, direction));
                selected.forEach(pod -> chainsByPod
                        .computeIfAbsent(pod.getMetadata().getUid(), key -> new ArrayList<>())
                        .add(chain));
            }
        }
        return chainsByPod;
    }

    private List<String> rules(NetworkPolicy policy, Direction direction) {
        List<String> rules = new ArrayList<>();
        for (Direction.Rule rule : direction.rulesOf(policy)) {
            List<String> ports = portMatches(rule.ports());
            for (String peer : peerMatches(rule.peers(), policy.getMetadata().getNamespace(), direction)) {
                ports.forEach(port -> rules.add(port + peer + allow(direction)));
            }
        }
        return rules;
    }

    /** Returns alternatives, each of which is empty or ends with a space. */
    private List<String> peerMatches(List<NetworkPolicyPeer> peers, String namespace, Direction direction) {
        if (peers.isEmpty()) {
            return List.of("");
        }
        Set<String> addresses = new LinkedHashSet<>();
        List<AddressRange> ranges = new ArrayList<>();
        for (NetworkPolicyPeer peer : peers) {
            if (peer.getIpBlock() == null) {
                addresses.addAll(pods.addressesOf(peer, namespace));
            } else {
                ranges.addAll(AddressRange.of(peer.getIpBlock()));
            }
        }
        List<String> matches = new ArrayList<>();
        if (!addresses.isEmpty()) {
            matches.add(podMatch(direction.peer(), addresses));
        }
        if (!ranges.isEmpty()) {
            List<String> elements =
                    withGateways(ranges).stream().map(AddressRange::toString).toList();
            matches.add(direction.peer() + " @" + set("type ipv4_addr; flags interval", elements) + " ");
        }
        return matches;
    }

    /** A block that contains a node's address also contains the address with which the node reaches remote pods. */
    private List<AddressRange> withGateways(List<AddressRange> ranges) {
        List<AddressRange> all = new ArrayList<>(ranges);
        gateways.forEach((node, gateway) -> {
            if (ranges.stream().anyMatch(range -> range.contains(node))) {
                AddressRange.parse(gateway).ifPresent(all::add);
            }
        });
        return AddressRange.merge(all);
    }

    /** Like {@link #peerMatches}. A name means the port of the pod that accepts the connection. */
    private List<String> portMatches(List<NetworkPolicyPort> ports) {
        if (ports.isEmpty()) {
            return List.of("");
        }
        List<String> matches = new ArrayList<>();
        for (NetworkPolicyPort port : ports) {
            String protocol = "meta l4proto " + port.getProtocol().toLowerCase(Locale.ROOT) + " ";
            String number = protocol + "ct reply proto-src ";
            if (port.getPort() == null) {
                matches.add(protocol);
            } else if (port.getPort().getIntVal() != null) {
                Integer first = port.getPort().getIntVal();
                boolean range = port.getEndPort() != null && !port.getEndPort().equals(first);
                matches.add(number + first + (range ? "-" + port.getEndPort() : "") + " ");
            } else {
                namedPorts
                        .computeIfAbsent(
                                List.of(port.getPort().getStrVal(), port.getProtocol()),
                                key -> pods.withPort(key.get(0), key.get(1)))
                        .forEach((value, servers) ->
                                matches.add(number + value + " " + podMatch(Direction.SERVER, servers)));
            }
        }
        return matches;
    }

    private String podMatch(String expression, Collection<String> addresses) {
        return "%1$s @%2$s %1$s != @unknown ".formatted(expression, set("type ipv4_addr", addresses));
    }

    /** @param itself the set that pairs each isolated address with itself, because a pod may always reach itself */
    private void addBaseChain(Direction direction, String itself) {
        Map<List<String>, String> combinations = new HashMap<>();
        List<String> verdicts = new ArrayList<>();
        for (Pod pod : pods.all()) {
            List<String> policies = isolated.getOrDefault(direction, Map.of())
                    .get(pod.getMetadata().getUid());
            Optional<String> address = pods.addressOf(pod);
            if (policies != null && address.isPresent()) {
                verdicts.add(address.get() + " : goto "
                        + combinations.computeIfAbsent(policies, key -> addCombination(key, itself, direction)));
            }
        }
        List<String> rules = new ArrayList<>(List.of(
                "type filter hook forward priority " + (direction == Direction.INGRESS ? 2 : 3),
                "ct mark $checked accept"));
        if (direction == Direction.INGRESS) {
            rules.add(GUARD);
        }
        rules.add("ct state related accept"); // an ICMP error must not mark the connection that it is about
        rules.add(direction.subject() + " @closed-" + direction + " drop");
        if (!verdicts.isEmpty()) {
            rules.add(
                    "%1$s != @unknown %1$s vmap { %2$s }".formatted(direction.subject(), String.join(", ", verdicts)));
        }
        rules.add("iifname \"cni-bowline\" " + allow(direction));
        rules.add("oifname \"cni-bowline\" " + allow(direction));
        addChain(direction.toString(), rules);
    }

    private static String allow(Direction direction) {
        return "goto allow-" + direction;
    }

    private String addCombination(List<String> policies, String itself, Direction direction) {
        List<String> rules = new ArrayList<>();
        policies.forEach(chain -> rules.add("jump " + chain));
        rules.add(Direction.CLIENT + " . " + Direction.SERVER + " @" + itself + " " + allow(direction));
        rules.add("drop");
        return addChain("pods", rules);
    }

    private String addChain(String prefix, List<String> rules) {
        String name = prefix + "-" + chainCount++;
        chains.append("chain ").append(name).append(" {\n");
        rules.forEach(rule -> chains.append(rule).append('\n'));
        chains.append("}\n");
        return name;
    }

    /** Returns the name of a set, which all rules with the same elements share. */
    private String set(String type, Collection<String> elements) {
        String definition =
                type + ";" + (elements.isEmpty() ? "" : " elements = { " + String.join(", ", elements) + " };");
        return sets.computeIfAbsent(definition, key -> "set-" + sets.size());
    }

    private String describeNamespaces() {
        StringBuilder lines = new StringBuilder();
        state.networkPolicies().all().stream()
                .map(policy -> policy.getMetadata().getNamespace())
                .distinct()
                .forEach(namespace -> lines.append("# namespace " + namespace
                        + flags(direction ->
                                state.networkPolicies().in(namespace).stream().anyMatch(direction::appliesTo))));
        return lines.toString();
    }

    /** @param withAddresses false if they do not matter, so that a pod's start changes the ruleset only once */
    private Map<String, String> describePods(boolean withAddresses) {
        return pods.all().stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .collect(Collectors.groupingBy(
                        pod -> pod.getSpec().getNodeName(),
                        Collectors.mapping(
                                pod -> "# pod " + pod.getMetadata().getUid() + " "
                                        + pods.addressOf(pod)
                                                .filter(address -> withAddresses)
                                                .orElse("-")
                                        + flags(direction -> isIsolated(pod, direction)),
                                Collectors.joining())));
    }

    private boolean isIsolated(Pod pod, Direction direction) {
        return isolated.getOrDefault(direction, Map.of())
                .containsKey(pod.getMetadata().getUid());
    }

    private static String flags(Predicate<Direction> set) {
        return (set.test(Direction.INGRESS) ? " 1" : " 0") + (set.test(Direction.EGRESS) ? " 1" : " 0") + "\n";
    }
}
