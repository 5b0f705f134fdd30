package org.bowline.itests.kubernetes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Random NetworkPolicies, and a reading of their specification that shares nothing with Bowline's. It asks about one
 * connection at a time, as https://kubernetes.io/docs/concepts/services-networking/network-policies/ describes it.
 */
record PolicyModel(List<Policy> policies) {
    static final List<String> NAMESPACES = List.of("x", "y", "z");

    /**
     * One end of a connection.
     *
     * @param namespace empty for a machine outside the cluster
     * @param ports the named ports, such as {@code web/TCP}
     */
    record Party(
            String namespace,
            Map<String, String> namespaceLabels,
            Map<String, String> labels,
            String address,
            Map<String, Integer> ports) {}

    record Expression(String key, String operator, List<String> values) {
        boolean holds(Map<String, String> labels) {
            boolean listed = labels.containsKey(key) && values.contains(labels.get(key));
            return Map.of(
                            "In",
                            listed,
                            "NotIn",
                            !listed,
                            "Exists",
                            labels.containsKey(key),
                            "DoesNotExist",
                            !labels.containsKey(key))
                    .get(operator);
        }
    }

    record Selector(Map<String, String> matchLabels, List<Expression> matchExpressions) {
        boolean selects(Map<String, String> labels) {
            return matchLabels.keySet().stream()
                            .allMatch(key -> matchLabels.get(key).equals(labels.get(key)))
                    && matchExpressions.stream().allMatch(expression -> expression.holds(labels));
        }
    }

    record Block(String cidr, List<String> except) {
        boolean has(String address) {
            return within(cidr, address) && except.stream().noneMatch(range -> within(range, address));
        }

        private static boolean within(String range, String address) {
            String[] parts = range.split("/");
            return bits(address).startsWith(bits(parts[0]).substring(0, Integer.parseInt(parts[1])));
        }

        private static String bits(String address) {
            return Stream.of(address.split("\\."))
                    .map(part ->
                            Integer.toBinaryString(256 + Integer.parseInt(part)).substring(1))
                    .collect(Collectors.joining());
        }
    }

    /** Any field may be null. */
    record Peer(Selector podSelector, Selector namespaceSelector, Block ipBlock) {
        boolean is(Party party, String policyNamespace) {
            if (ipBlock != null) {
                return ipBlock.has(party.address());
            }
            boolean namespace = namespaceSelector == null
                    ? party.namespace().equals(policyNamespace)
                    : namespaceSelector.selects(party.namespaceLabels());
            return !party.namespace().isEmpty()
                    && namespace
                    && (podSelector == null || podSelector.selects(party.labels()));
        }
    }

    /** Any field may be null. The port is a name or a number. */
    record Port(String protocol, Object port, Integer endPort) {
        boolean is(Party server, String usedProtocol, int number) {
            if (!usedProtocol.equals(protocol == null ? "TCP" : protocol)) {
                return false;
            }
            if (port instanceof Integer first) {
                return number >= first && number <= (endPort == null ? first : endPort);
            }
            return port == null || Objects.equals(server.ports().get(port + "/" + usedProtocol), number);
        }
    }

    record Rule(List<Peer> peers, List<Port> ports) {}

    /** @param types empty if the policy leaves them out */
    record Policy(
            String namespace, String name, Selector pods, List<String> types, List<Rule> ingress, List<Rule> egress) {
        boolean isolates(Party party, boolean incoming) {
            boolean applies =
                    types.isEmpty() ? incoming || !egress.isEmpty() : types.contains(incoming ? "Ingress" : "Egress");
            return applies && party.namespace().equals(namespace) && pods.selects(party.labels());
        }

        Map<String, Object> object() {
            return Map.of(
                    "apiVersion",
                    "networking.k8s.io/v1",
                    "kind",
                    "NetworkPolicy",
                    "metadata",
                    Map.of("namespace", namespace, "name", name),
                    "spec",
                    Map.of(
                            "podSelector",
                            pods,
                            "policyTypes",
                            types,
                            "ingress",
                            ingress.stream()
                                    .map(rule -> Map.of("from", rule.peers(), "ports", rule.ports()))
                                    .toList(),
                            "egress",
                            egress.stream()
                                    .map(rule -> Map.of("to", rule.peers(), "ports", rule.ports()))
                                    .toList()));
        }
    }

    boolean allows(Party client, Party server, String protocol, int port) {
        return client.equals(server)
                || (sideAllows(false, client, server, protocol, port)
                        && sideAllows(true, client, server, protocol, port));
    }

    private boolean sideAllows(boolean incoming, Party client, Party server, String protocol, int port) {
        boolean isolated = false;
        for (Policy policy : policies) {
            if (policy.isolates(incoming ? server : client, incoming)) {
                isolated = true;
                for (Rule rule : incoming ? policy.ingress() : policy.egress()) {
                    boolean peer = rule.peers().isEmpty()
                            || rule.peers().stream()
                                    .anyMatch(one -> one.is(incoming ? client : server, policy.namespace()));
                    if (peer
                            && (rule.ports().isEmpty()
                                    || rule.ports().stream().anyMatch(one -> one.is(server, protocol, port)))) {
                        return true;
                    }
                }
            }
        }
        return !isolated;
    }

    /** Returns two policies for each namespace, always with the same names. Some of them select no pod. */
    static PolicyModel generate(long seed, List<String> addresses) {
        Generator generator = new Generator(new Random(new SplittableRandom(seed).nextLong()), addresses);
        return new PolicyModel(NAMESPACES.stream()
                .flatMap(namespace -> Stream.of("first", "second").map(name -> generator.policy(namespace, name)))
                .toList());
    }

    private record Generator(Random random, List<String> addresses) {
        Policy policy(String namespace, String name) {
            Selector pods = random.nextInt(3) == 0 ? new Selector(Map.of("pod", "none"), List.of()) : podSelector();
            List<String> types =
                    pick(List.of(List.of(), List.of("Ingress"), List.of("Egress"), List.of("Ingress", "Egress")));
            return new Policy(namespace, name, pods, types, some(this::rule), some(this::rule));
        }

        Rule rule() {
            return new Rule(some(this::peer), some(this::port));
        }

        Peer peer() {
            return switch (random.nextInt(4)) {
                case 0 -> new Peer(podSelector(), null, null);
                case 1 -> new Peer(null, namespaceSelector(), null);
                case 2 -> new Peer(podSelector(), namespaceSelector(), null);
                default -> new Peer(null, null, block());
            };
        }

        Block block() {
            if (random.nextInt(10) == 0) {
                return new Block("0.0.0.0/0", some(() -> network(pick(addresses), pick(List.of(16, 24, 32)))));
            }
            String address = pick(addresses);
            int prefix = pick(List.of(8, 16, 24, 30, 32));
            List<String> except = some(() -> network(pick(addresses), pick(List.of(31, 32)))).stream()
                    .filter(range -> prefix < 31 && Block.within(address + "/" + prefix, range.split("/")[0]))
                    .toList();
            return new Block(network(address, prefix), except);
        }

        static String network(String address, int prefix) {
            String bits = Block.bits(address).substring(0, prefix) + "0".repeat(32 - prefix);
            return IntStream.range(0, 4)
                            .mapToObj(i -> String.valueOf(Integer.parseInt(bits.substring(8 * i, 8 * i + 8), 2)))
                            .collect(Collectors.joining("."))
                    + "/" + prefix;
        }

        Port port() {
            String protocol = pick(Arrays.asList(null, "TCP", "UDP", "UDP", "SCTP"));
            return switch (random.nextInt(4)) {
                case 0 -> new Port(protocol, null, null);
                case 1 -> new Port(protocol, pick(List.of(80, 81, 1080)), null);
                case 2 -> new Port(protocol, pick(List.of(1, 80)), pick(List.of(80, 81, 65535)));
                default -> new Port(protocol, pick(List.of("web", "media")), null);
            };
        }

        Selector podSelector() {
            return selector(Map.of("pod", List.of("a", "b", "c"), "tier", List.of("front", "back")));
        }

        Selector namespaceSelector() {
            return selector(Map.of("kubernetes.io/metadata.name", NAMESPACES, "team", List.of("red", "blue")));
        }

        Selector selector(Map<String, List<String>> labels) {
            Map<String, String> equal = new TreeMap<>();
            List<Expression> expressions = new ArrayList<>();
            for (String key : new TreeSet<>(labels.keySet())) {
                List<String> values = Stream.generate(() -> pick(labels.get(key)))
                        .limit(2)
                        .distinct()
                        .toList();
                switch (random.nextInt(8)) {
                    case 0 -> equal.put(key, values.get(0));
                    case 1, 2 -> expressions.add(new Expression(key, pick(List.of("In", "NotIn")), values));
                    case 3 -> expressions.add(new Expression(key, pick(List.of("Exists", "DoesNotExist")), List.of()));
                    default -> {}
                }
            }
            return new Selector(equal, expressions);
        }

        <T> List<T> some(Supplier<T> next) {
            return Stream.generate(next).limit(random.nextInt(3)).toList();
        }

        <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
