package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Endpoint;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.Templates;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the pod bridge, one route to each other node, and the nftables table {@code ip bowline}. All of them keep
 * working while the agent is down. Not thread-safe; calls block on {@code ip} and {@code nft}.
 */
public final class PodNetwork {
    /** The name matches {@code cni-*}, which the agent never advertises to other hosts. */
    public static final String BRIDGE = "cni-bowline";

    /** Exists if kube-proxy must be restarted. It would notice that its rules are gone only at its hourly resync. */
    public static final Path RULES_FLUSHED = NodePaths.CONFIG.resolve("rules-flushed");

    /** Marks a check's packets that must reach the holder of the virtual IP. RFC 2474 reserves it for local use. */
    public static final int VIA_LAN_DSCP = 7;

    private static final Path DETOURS = NodePaths.CONFIG.resolve("detours.json"); // for the next agent
    private static final String ROUTE_PROTOCOL = "177"; // marks our routes; not assigned in /etc/iproute2/rt_protos
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final String SYN_SENT_SECONDS = "3"; // a later retransmission creates a new entry
    private static final String FORWARD_COMMENT = "bowline-pods";
    private static final String RESET_API = "tcp dport " + NodeSpec.API_PORT + " reject with tcp reset";

    private final Backoff checks = new Backoff(System::nanoTime, CHECK_INTERVAL, CHECK_INTERVAL);
    private final NodePaths paths;
    private Forwarding forwarding = new Forwarding(List.of(), List.of(), List.of());
    private String appliedRoutes = "";
    private String appliedRules = "";
    private @Nullable List<Detour> appliedDetours;

    PodNetwork(NodePaths paths) {
        this.paths = paths;
    }

    /**
     * Applies what has changed, and repairs what has been removed, for example by a firewall reload.
     *
     * @param transports see {@link FirewallRules}
     * @param poolDevices see {@link FirewallRules}
     */
    void update(
            NodeSpec spec, Lan lan, ApiServers apiServers, List<Endpoint> transports, Map<String, String> poolDevices)
            throws IOException {
        String routes = routes(spec, lan);
        boolean check = checks.isDue();
        if (check) {
            forwarding = Forwarding.ofHost();
            checkForDamage(spec, routes);
        }
        String rules =
                rules(spec, apiServers) + new FirewallRules(spec, lan, forwarding, transports, poolDevices).text();
        if (!rules.equals(appliedRules)) {
            NodePaths.writeConfig("rules.nft", rules);
            HostPrograms.run("nft", "-f", NodePaths.CONFIG.resolve("rules.nft"));
            appliedRules = rules;
        }
        if (check) { // only now, so that the host is never an open router
            checks.pauseFor(CHECK_INTERVAL);
            configureKernel(spec);
        }
        if (!routes.equals(appliedRoutes)) {
            applyRoutes(spec, routes);
            appliedRoutes = routes;
        }
        HostPorts.update(paths, spec.config());
    }

    List<Detour> detours() throws IOException {
        if (appliedDetours != null) {
            return appliedDetours;
        }
        if (Files.notExists(DETOURS)) {
            return List.of();
        }
        return List.of(Json.parse(Files.readString(DETOURS), Detour[].class).orElse(new Detour[0]));
    }

    /** These rules have a table of their own, so that a kernel without {@code nft_dup_ipv4} loses nothing else. */
    void updateDetours(List<Detour> detours, Lan lan) throws IOException {
        if (!detours.equals(appliedDetours)) {
            String rules = detours.stream()
                    .flatMap(detour -> detour.rules(lan.device()).stream())
                    .distinct()
                    .collect(Collectors.joining("\n"));
            NodePaths.writeConfig(
                    "detours.nft", Templates.render("detours.nft", Map.of("device", lan.device(), "detours", rules)));
            HostPrograms.run("nft", "-f", NodePaths.CONFIG.resolve("detours.nft"));
            NodePaths.writeConfig(DETOURS.getFileName().toString(), Json.MAPPER.writeValueAsString(detours));
            appliedDetours = detours;
        }
    }

    private void checkForDamage(NodeSpec spec, String routes) throws IOException {
        if (!HostPrograms.run("nft", "list", "tables").lines().toList().contains("table ip bowline")) {
            NodePaths.writeConfig(RULES_FLUSHED.getFileName().toString(), "");
            HostPorts.markAsLost();
            appliedRules = "";
            appliedDetours = null;
        }
        long present = Lan.routes().stream()
                .filter(route -> route.target().overlaps(spec.config().pods())
                        || route.target().equals(spec.config().services()))
                .count();
        if (present < routes.lines().filter(line -> !line.startsWith("link")).count()) {
            appliedRoutes = "";
        }
    }

    private static void configureKernel(NodeSpec spec) throws IOException {
        Path bridgeFilter = Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables");
        if (!Files.exists(bridgeFilter)) {
            HostPrograms.run("modprobe", "-a", "overlay", "br_netfilter");
        }
        if (!Files.readAllLines(bridgeFilter).contains("1")) {
            Files.writeString(bridgeFilter, "1");
        }
        Forwarding.enable();
        shortenUnansweredConnections();
        allowForwarding(spec);
    }

    /**
     * The kernel remembers the pod of an unanswered connection for two minutes, and kube-proxy deletes only UDP
     * entries. A client that uses the same source port again in that time would be sent to the lost pod again. The
     * setting appears with the first NAT rule.
     */
    private static void shortenUnansweredConnections() throws IOException {
        Path timeout = Path.of("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent");
        if (Files.exists(timeout) && !Files.readAllLines(timeout).contains(SYN_SENT_SECONDS)) {
            Files.writeString(timeout, SYN_SENT_SECONDS);
        }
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
        // The rules are only for IPv4, so the host must not have a link-local address that pods could reach.
        Path noIpv6 = Path.of("/proc/sys/net/ipv6/conf", BRIDGE, "disable_ipv6");
        if (Files.exists(noIpv6)) {
            Files.writeString(noIpv6, "1");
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
    static String rules(NodeSpec spec, ApiServers apiServers) {
        Map<String, Object> values = new HashMap<>();
        values.put("podRange", spec.config().pods());
        String api = "ip daddr " + spec.config().apiAddress();
        List<String> targets = apiServers.forKubelet();
        values.put("balanceLocal", api + " tcp dport { 443, " + NodeSpec.API_PORT + " } " + balance(targets));
        values.put(
                "balanceForPods",
                "iifname " + BRIDGE + " " + api + " tcp dport " + NodeSpec.API_PORT + " " + balance(targets));
        List<String> down = spec.controlPlane().stream()
                .map(Peer::address)
                .filter(apiServers.lost()::contains)
                .filter(ip -> !targets.contains(ip))
                .toList();
        values.put("resetLost", down.isEmpty() ? "" : "ip daddr " + set(down) + " " + RESET_API);
        String elsewhere = "ct original " + api + " ip daddr != " + set(targets);
        List<String> members = spec.controlPlane().stream().map(Peer::address).toList();
        values.put(
                "resetRemoved", "ct status dnat ct original " + api + " ip daddr != " + set(members) + " " + RESET_API);
        values.put("resetOthers", spec.isControlPlane() ? elsewhere + " " + RESET_API : "");
        String ofPods = "iifname %s meta l4proto tcp ct original proto-dst %d ".formatted(BRIDGE, NodeSpec.API_PORT);
        values.put("resetOthersForPods", spec.isControlPlane() ? ofPods + elsewhere + " " + RESET_API : "");
        values.putAll(virtualIpRules(spec, apiServers.forUsers()));
        return Templates.render("rules.nft", values);
    }

    private static Map<String, String> virtualIpRules(NodeSpec spec, List<String> apiServers) {
        Optional<String> address = spec.config().virtualIp();
        Optional<String> api = address.filter(ip -> spec.isControlPlane())
                .map(ip -> "ip daddr " + ip + " tcp dport " + NodeSpec.API_PORT);
        // The virtual IP stays while the local API server restarts, because moving it would break every connection.
        boolean forwardsApi = !apiServers.contains(spec.self().address());
        return Map.of(
                "checkViaLan",
                address.map(ip ->
                                "iifname %s ip daddr %s ip dscp %d dnat to %s".formatted(BRIDGE, ip, VIA_LAN_DSCP, ip))
                        .orElse(""),
                "balanceVirtualIp",
                api.filter(match -> forwardsApi)
                        .map(match -> match + " " + balance(apiServers))
                        .orElse(""),
                "masqueradeVirtualIp",
                api.map(match -> "ct status dnat ct original " + match + " masquerade")
                        .orElse(""));
    }

    private static String balance(List<String> apiServers) {
        String targets = IntStream.range(0, apiServers.size())
                .mapToObj(i -> i + " : " + apiServers.get(i))
                .collect(Collectors.joining(", "));
        return "dnat to numgen inc mod %d map { %s } : %d".formatted(apiServers.size(), targets, NodeSpec.API_PORT);
    }

    private static String set(List<String> addresses) {
        return "{ " + String.join(", ", addresses) + " }";
    }

    /** Removes the bridge, the routes and all rules, including those of kube-proxy. Can be repeated. */
    void remove() throws IOException {
        appliedRoutes = "";
        appliedRules = "";
        appliedDetours = null;
        checks.reset();
        Forwarding.restore();
        Path ports = Path.of("/sys/class/net", BRIDGE, "brif");
        if (Files.isDirectory(ports)) {
            // A pod's namespace, and so its veth, outlives the pod while its sockets linger.
            for (Path port : FileTree.children(ports)) {
                HostPrograms.run("ip", "link", "delete", port.getFileName());
            }
            HostPrograms.run("ip", "link", "delete", BRIDGE);
        }
        HostPrograms.run("ip", "route", "flush", "proto", ROUTE_PROTOCOL);
        for (String table : List.of(
                "ip bowline",
                "ip bowline-handover",
                "ip bowline-detours",
                HostPorts.TABLE,
                "ip kube-proxy",
                "ip6 kube-proxy")) {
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
