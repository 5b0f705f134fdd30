package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.Templates;

/**
 * Maintains the pod bridge, one route to each other node, and the nftables table {@code ip bowline}. All of them keep
 * working while the agent is down. Not thread-safe; calls block on {@code ip} and {@code nft}.
 */
public final class PodNetwork {
    /** The name matches {@code cni-*}, which the agent never advertises to other hosts. */
    public static final String BRIDGE = "cni-bowline";

    /** Exists if kube-proxy must be restarted. It would notice that its rules are gone only at its hourly resync. */
    public static final Path RULES_FLUSHED = NodePaths.CONFIG.resolve("rules-flushed");

    private static final String ROUTE_PROTOCOL = "177"; // marks our routes; not assigned in /etc/iproute2/rt_protos
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final String FORWARD_COMMENT = "bowline-pods";

    private final Backoff checks = new Backoff(System::nanoTime, CHECK_INTERVAL, CHECK_INTERVAL);
    private String appliedRoutes = "";
    private String appliedRules = "";

    /**
     * Applies what has changed, and repairs what has been removed, for example by a firewall reload.
     *
     * @param apiServers the addresses of the API servers to use; not empty
     * @param lost the addresses of the hosts that are lost
     */
    void update(NodeSpec spec, Lan lan, List<String> apiServers, Set<String> lost) throws IOException {
        String routes = routes(spec, lan);
        if (checks.isDue()) {
            checks.pauseFor(CHECK_INTERVAL);
            checkForDamage(spec, routes);
        }
        if (!routes.equals(appliedRoutes)) {
            applyRoutes(spec, routes);
            appliedRoutes = routes;
        }
        String rules = rules(spec, apiServers, lost);
        if (!rules.equals(appliedRules)) {
            NodePaths.writeConfig("rules.nft", rules);
            HostPrograms.run("nft", "-f", NodePaths.CONFIG.resolve("rules.nft"));
            appliedRules = rules;
        }
    }

    private void checkForDamage(NodeSpec spec, String routes) throws IOException {
        if (!HostPrograms.run("nft", "list", "tables").lines().toList().contains("table ip bowline")) {
            NodePaths.writeConfig(RULES_FLUSHED.getFileName().toString(), "");
            appliedRules = "";
        }
        long present = Lan.routes().stream()
                .filter(route -> route.target().overlaps(spec.config().pods())
                        || route.target().equals(spec.config().services()))
                .count();
        if (present < routes.lines().filter(line -> !line.startsWith("link")).count()) {
            appliedRoutes = "";
        }
        Path bridgeFilter = Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables");
        if (!Files.exists(bridgeFilter)) {
            HostPrograms.run("modprobe", "-a", "overlay", "br_netfilter");
        }
        for (Path setting : List.of(Path.of("/proc/sys/net/ipv4/ip_forward"), bridgeFilter)) {
            if (!Files.readAllLines(setting).contains("1")) {
                Files.writeString(setting, "1");
            }
        }
        allowForwarding(spec);
    }

    /** Docker sets the FORWARD policy to DROP, and an accept in our own table cannot override that. */
    private static void allowForwarding(NodeSpec spec) throws IOException {
        String chain = forwardChain();
        if (chain.contains("-P FORWARD DROP") && !chain.contains(FORWARD_COMMENT)) {
            Subnet pods = spec.config().pods();
            for (String match : List.of(
                    "-s " + pods, "-d " + pods, "-m conntrack --ctstate DNAT --ctorigdstport " + NodeSpec.API_PORT)) {
                iptables("-A FORWARD " + match + " -m comment --comment " + FORWARD_COMMENT + " -j ACCEPT");
            }
        }
    }

    private static String forwardChain() throws IOException {
        return HostPrograms.find("iptables").isPresent() ? iptables("-S FORWARD") : "";
    }

    private static String iptables(String arguments) throws IOException {
        return HostPrograms.run("iptables", (Object[]) ("-w 5 " + arguments).split(" "));
    }

    /** Returns the commands for {@code ip -batch}. */
    static String routes(NodeSpec spec, Lan lan) {
        ClusterConfig config = spec.config();
        String gateway = config.gateway(spec.self());
        List<String> lines = new ArrayList<>();
        lines.add("link set " + BRIDGE + " mtu " + lan.mtu() + " up");
        lines.add("address replace " + gateway + "/"
                + config.podSubnet(spec.self()).prefix() + " dev " + BRIDGE);
        // Without a default route, the host could not reach a Service, because routing happens before DNAT.
        lines.add("route replace %s dev %s src %s proto %s"
                .formatted(config.services(), lan.device(), spec.self().address(), ROUTE_PROTOCOL));
        for (Peer node : spec.nodes()) {
            if (!node.address().equals(spec.self().address()) && lan.subnet().isHostAddress(node.address())) {
                lines.add("route replace %s via %s dev %s src %s proto %s"
                        .formatted(config.podSubnet(node), node.address(), lan.device(), gateway, ROUTE_PROTOCOL));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static void applyRoutes(NodeSpec spec, String routes) throws IOException {
        if (!Files.exists(Path.of("/sys/class/net", BRIDGE))) {
            // A fixed address keeps the bridge from changing it whenever a pod stops.
            HostPrograms.run("ip", "link", "add", BRIDGE, "address", "02:b0:00:00:00:01", "type", "bridge");
        }
        StringBuilder commands = new StringBuilder(routes);
        for (Lan.Route route : Lan.routes()) {
            boolean ofRemovedNode = spec.config().pods().contains(route.target().address(0))
                    && !route.device().equals(BRIDGE)
                    && !routes.contains(" " + route.target() + " ");
            if (ofRemovedNode) {
                commands.append("route flush exact " + route.target() + " proto " + ROUTE_PROTOCOL + "\n");
            }
        }
        NodePaths.writeConfig("routes", commands.toString());
        HostPrograms.run("ip", "-batch", NodePaths.CONFIG.resolve("routes"));
    }

    /** Returns the input for {@code nft -f}, which replaces the table atomically. */
    static String rules(NodeSpec spec, List<String> apiServers, Set<String> lost) {
        String targets = IntStream.range(0, apiServers.size())
                .mapToObj(i -> i + " : " + apiServers.get(i))
                .collect(Collectors.joining(", "));
        String balance =
                "dnat to numgen inc mod %d map { %s } : %d".formatted(apiServers.size(), targets, NodeSpec.API_PORT);
        // The virtual IP stays while the local API server restarts, because moving it would break every connection.
        Optional<String> virtualIp = spec.config().virtualIp().filter(ip -> spec.isControlPlane());
        List<String> down = spec.controlPlane().stream()
                .map(Peer::address)
                .filter(lost::contains)
                .filter(ip -> !apiServers.contains(ip))
                .toList();
        return Templates.render(
                "rules.nft",
                Map.of(
                        "podRange", spec.config().pods(),
                        "balanceLocal",
                                spec.isControlPlane()
                                        ? ""
                                        : "ip daddr " + spec.config().apiAddress() + " tcp dport 443 " + balance,
                        "balanceVirtualIp",
                                virtualIp
                                        .filter(ip ->
                                                !apiServers.contains(spec.self().address()))
                                        .map(ip -> "ip daddr " + ip + " tcp dport " + NodeSpec.API_PORT + " " + balance)
                                        .orElse(""),
                        "masqueradeVirtualIp",
                                virtualIp
                                        .map(ip -> "ct status dnat ct original ip daddr " + ip + " tcp dport "
                                                + NodeSpec.API_PORT + " masquerade")
                                        .orElse(""),
                        "resetLost",
                                down.isEmpty()
                                        ? ""
                                        : "ip daddr { " + String.join(", ", down) + " } tcp dport " + NodeSpec.API_PORT
                                                + " reject with tcp reset"));
    }

    /** Removes the bridge, the routes and all rules, including those of kube-proxy. Can be repeated. */
    void remove() throws IOException {
        appliedRoutes = "";
        appliedRules = "";
        checks.reset();
        Path ports = Path.of("/sys/class/net", BRIDGE, "brif");
        if (Files.isDirectory(ports)) {
            // A pod's namespace, and so its veth, outlives the pod while its sockets linger.
            for (Path port : FileTree.children(ports)) {
                HostPrograms.run("ip", "link", "delete", port.getFileName());
            }
            HostPrograms.run("ip", "link", "delete", BRIDGE);
        }
        HostPrograms.run("ip", "route", "flush", "proto", ROUTE_PROTOCOL);
        for (String table : List.of("ip bowline", "ip kube-proxy", "ip6 kube-proxy")) {
            HostPrograms.run("nft", "add table " + table + "; delete table " + table);
        }
        for (String rule : forwardChain()
                .lines()
                .filter(line -> line.contains(FORWARD_COMMENT))
                .toList()) {
            iptables(rule.replaceFirst("^-A", "-D"));
        }
    }
}
