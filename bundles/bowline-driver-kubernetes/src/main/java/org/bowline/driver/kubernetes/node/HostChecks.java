package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Image;
import org.bowline.api.peers.ClockDifference;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.kubernetes.KubernetesMinor;
import org.bowline.base.process.HostManagement;
import org.bowline.base.process.LocalPorts;
import org.bowline.base.process.ProcessTable;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.network.HostProbe;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.spi.shell.CommandOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether this host can run a planned node. Changes nothing, and blocks for about a second. Single use. */
public final class HostChecks {
    private static final Logger LOG = LoggerFactory.getLogger(HostChecks.class);
    private static final RefusalType NOT_ROOT =
            type("kubernetes-needs-root", "Kubernetes needs an agent that runs as root", HostManagement.FIX);
    private static final RefusalType ARCHITECTURE = type(
            "kubernetes-architecture",
            "The bundle is for another architecture",
            "Build a bundle for this host with 'bowline pack kubernetes VERSION --arch ARCH'.");
    private static final RefusalType ALREADY_RUNNING = type(
            "kubernetes-already-present",
            "The host already has Kubernetes",
            "Uninstall it and empty /var/lib/kubelet, or choose another host.");
    private static final RefusalType KERNEL = type(
            "kubernetes-kernel",
            "The kernel cannot run Kubernetes",
            "Boot Linux 5.13 or later with seccomp, the overlay and br_netfilter modules, and the cpu, memory and pids cgroups.");
    private static final RefusalType PROGRAM = type(
            "kubernetes-program-missing",
            "A required program is missing",
            "Install the packages iproute2, nftables, mount, util-linux, mawk, diffutils and findutils.");
    private static final RefusalType PROTOCOLS = type(
            "kubernetes-protocols-missing",
            "The host lacks the names of the network protocols",
            "Install the package netbase, which provides /etc/protocols.");
    private static final RefusalType ETCD_USER = type(
            "kubernetes-etcd-user", "The user etcd cannot be created", "Create a system user named etcd on the host.");
    private static final RefusalType RESOURCES = type(
            "kubernetes-resources", "The host is too small", "Add memory or free disk space, or choose another host.");
    private static final RefusalType CLOCK = type(
            "kubernetes-clock",
            "The host's clock is wrong",
            "Set a time server, or run 'bowline manage-host' so that the host follows the leaders' time.");
    private static final RefusalType SEGMENT = type(
            "kubernetes-segment",
            "The nodes are not in one IPv4 subnet",
            "Connect all nodes to the same network, or choose other hosts.");
    private static final RefusalType RANGE =
            type("kubernetes-range", "An address range cannot be used", "Choose another pod-range or service-range.");
    private static final RefusalType VIRTUAL_IP = type(
            "kubernetes-virtual-ip",
            "The virtual IP cannot be used",
            "Choose an unused address in the hosts' subnet, outside the range of any DHCP server.");

    private static final RefusalType POOL = type(
            "kubernetes-address-pool",
            "An address of the pool cannot be used",
            "Choose unused addresses in a network of all control-plane nodes, outside the range of any DHCP server.");

    private static final long GIB = 1L << 30;
    private static final long MAX_CLOCK_OFFSET = 30; // seconds; tokens from more than 60 s in the future are rejected
    private static final List<Integer> NODE_PORTS = List.of(10248, 10249, 10250, 10256);
    private static final List<Integer> CONTROL_PLANE_PORTS = List.of(2379, 6443, 10257, 10259);

    private final Placement planned;
    private final Bundles bundles;
    private final List<Reason> missing = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    public HostChecks(Placement planned, Bundles bundles) {
        this.planned = planned;
        this.bundles = bundles;
    }

    /** Returns the cluster's parameters, with default ranges that this host does not route elsewhere. */
    public static List<ClusterParameter> parameters() {
        try {
            return ClusterConfig.form(
                    Lan.routes().stream().map(Lan.Route::target).toList());
        } catch (IOException e) {
            LOG.debug("Cannot read the routing table; the plan checks the default ranges on each host", e);
            return ClusterConfig.form(List.of());
        }
    }

    private static RefusalType type(String code, String title, String fix) {
        return RefusalType.of(code, 409, title, fix);
    }

    /**
     * @param current the cluster before the change, if there is one
     * @param clock this host's offset from the leader's clock
     */
    public Preflight run(Optional<Cluster> current, Optional<ClockDifference> clock) throws IOException {
        ClusterConfig config = ClusterConfig.parse(planned.parameters());
        KubernetesManifest manifest = bundles.read(planned.content());
        String platform = Image.hostPlatform();
        require(
                platform.equals("linux/" + manifest.architecture()),
                ARCHITECTURE,
                "The bundle is for %s, but the host is %s".formatted(manifest.architecture(), platform));
        if (planned.self().role() == NodeRole.CONTROL_PLANE && isRoot()) {
            userProblem("etcd", "useradd", Path.of("/etc")).ifPresent(problem -> require(false, ETCD_USER, problem));
        }
        String changes = "";
        if (!planned.replaces().equals(Optional.of(planned.content()))) {
            warnings.addAll(KubernetesMinor.warnings(manifest.version(), LocalDate.now(ZoneOffset.UTC)));
        }
        if (planned.replaces().isEmpty()) {
            checkSystem();
            checkResources(manifest);
            checkNetwork(config);
            clock.filter(offset -> Math.abs(offset.seconds()) > MAX_CLOCK_OFFSET)
                    .ifPresent(offset -> require(false, CLOCK, "The clock is %s".formatted(offset.text())));
        } else if (!planned.replaces().get().equals(planned.content())) {
            checkResources(manifest);
            BundleChange change =
                    new BundleChange(bundles.read(planned.replaces().get()), manifest);
            changes = change.components();
            warnings.addAll(change.warnings());
            UpgradeRules.problem(change.from(), manifest, planned.workersFirst(), pending(current))
                    .ifPresent(problem -> missing.add(new Reason(Refusal.UPGRADE_REFUSED, problem)));
        }
        if (config.virtualIp().isPresent()
                && (current.isEmpty()
                        || !ClusterConfig.parse(current.get().parameters())
                                .virtualIp()
                                .equals(config.virtualIp()))) {
            checkVirtualIp(config.virtualIp().get());
        }
        List<String> held = current.isEmpty()
                ? List.of()
                : ClusterConfig.parse(current.get().parameters()).floatingAddresses();
        checkPool(config.addressPool(), held);
        if (!config.controlPlaneWorkloads()
                && planned.nodes().stream().noneMatch(node -> node.role() == NodeRole.WORKER)) {
            warnings.add(
                    "The cluster has no worker, and its control-plane nodes do not run workloads, so no application can start");
        }
        return new Preflight(changes, missing, warnings);
    }

    /** Returns the roles of the nodes that an unfinished upgrade has not completed. */
    private static List<NodeRole> pending(Optional<Cluster> current) {
        return current.stream()
                .flatMap(cluster ->
                        cluster.upgrade().steps().stream().flatMap(step -> cluster.node(step.host()).stream()))
                .map(Cluster.Node::role)
                .toList();
    }

    private void checkSystem() throws IOException {
        String user = System.getProperty("user.name");
        require(isRoot(), NOT_ROOT, "The agent runs as %s".formatted(user));
        for (String program : List.of(
                "ip", "nft", "mount", "umount", "flock", "nsenter", "unshare", "setpriv", "awk", "cmp", "find",
                "xargs")) {
            require(
                    HostPrograms.find(program).isPresent(),
                    PROGRAM,
                    "The program %s is not installed".formatted(program));
        }
        require(namesProtocols(read("/etc/protocols")), PROTOCOLS, "/etc/protocols does not list tcp and udp");
        String release = System.getProperty("os.version");
        String[] version = release.split("\\D+");
        require(
                Integer.parseInt(version[0]) * 1000 + Integer.parseInt(version[1]) >= 5013,
                KERNEL,
                "The kernel is Linux %s".formatted(release));
        String modules = read("/lib/modules/" + release + "/modules.dep");
        require(
                modules.contains("/overlay.ko") || read("/proc/filesystems").contains("overlay"),
                KERNEL,
                "The kernel lacks overlayfs");
        require(
                modules.contains("/br_netfilter.ko") || Files.exists(Path.of("/proc/sys/net/bridge")),
                KERNEL,
                "The kernel lacks br_netfilter");
        require(read("/proc/self/status").contains("Seccomp_filters"), KERNEL, "The kernel lacks seccomp filters");
        List<String> controllers =
                List.of(read("/sys/fs/cgroup/cgroup.controllers").split("\\s"));
        for (String controller : List.of("cpu", "memory", "pids")) {
            require(
                    controllers.contains(controller) || Files.exists(Path.of("/sys/fs/cgroup", controller, "tasks")),
                    KERNEL,
                    "The %s cgroup is not enabled".formatted(controller));
        }
        Set<String> running = ProcessTable.all().stream()
                .filter(ProcessTable.Row::alive)
                .map(row -> read("/proc/" + row.pid() + "/comm").strip())
                .collect(Collectors.toSet());
        if (running.contains("firewalld") || read("/etc/ufw/ufw.conf").contains("ENABLED=yes")) {
            warnings.add(
                    "A firewall is active. It must allow the ports 2380, 6443 and 10250, and all traffic from and to pods");
        }
        if (Files.exists(bundles.paths().node())) {
            return; // what is left of an earlier Bowline cluster is removed when the node starts
        }
        Stream.of("kubelet", "kube-apiserver", "k3s-server", "k3s-agent", "k0s", "rke2", "kubelite")
                .filter(running::contains)
                .findFirst()
                .or(() -> Optional.of(NodePaths.KUBELET + "/pods").filter(pods -> Files.exists(Path.of(pods))))
                .ifPresent(found ->
                        require(false, ALREADY_RUNNING, "The host has %s from another installation".formatted(found)));
        boolean controlPlane = planned.self().role() == NodeRole.CONTROL_PLANE;
        for (int port : Stream.concat(
                        NODE_PORTS.stream(), CONTROL_PLANE_PORTS.stream().filter(port -> controlPlane))
                .toList()) {
            LocalPorts.problem(new InetSocketAddress(port), false)
                    .ifPresent(problem -> require(
                            false, Refusal.PORT_TAKEN, "Port %d cannot be opened: %s".formatted(port, problem)));
        }
    }

    /**
     * Without these names, nft lists a protocol by its number. kube-proxy then mistakes the entries of the working
     * Services for leftovers, and deletes them whenever it restarts or retries a sync.
     */
    static boolean namesProtocols(String protocols) {
        return Stream.of("tcp", "udp")
                .allMatch(name -> protocols.lines().anyMatch(line -> line.matches("\\s*" + name + "\\s+\\d+.*")));
    }

    /** Returns why a user that does not exist cannot be created. */
    static Optional<String> userProblem(String user, String useradd, Path etc) {
        try {
            HostPrograms.run("id", user);
            return Optional.empty();
        } catch (IOException e) {
            LOG.debug("The user {} must be created", user, e);
        }
        if (HostPrograms.find(useradd).isEmpty()) {
            return Optional.of("The user %s does not exist, and %s is not installed".formatted(user, useradd));
        }
        return Files.isWritable(etc)
                ? Optional.empty()
                : Optional.of("The user %s does not exist, and %s is not writable".formatted(user, etc));
    }

    private void checkResources(KubernetesManifest manifest) throws IOException {
        // The kernel reserves some memory, so a machine with 2 GiB reports about 1.9.
        long memory = planned.self().role() == NodeRole.CONTROL_PLANE ? 2 * GIB : GIB;
        long total = Long.parseLong(read("/proc/meminfo").split("\\s+")[1]) << 10;
        require(
                total > memory * 0.85,
                RESOURCES,
                "The host has %s of memory, but needs %s"
                        .formatted(CommandOutput.size(total), CommandOutput.size(memory)));
        FileStore disk = Files.getFileStore(bundles.paths().root().getParent());
        long space = 2 * GIB
                + manifest.programs().values().stream()
                        .mapToLong(KubernetesManifest.Program::size)
                        .sum();
        require(
                disk.getUsableSpace() > space,
                RESOURCES,
                "The host has %s of free disk space, but needs %s"
                        .formatted(CommandOutput.size(disk.getUsableSpace()), CommandOutput.size(space)));
    }

    private void checkNetwork(ClusterConfig config) throws IOException {
        String address = planned.self().address();
        Optional<Lan> lan = Lan.of(address).filter(found -> !address.startsWith("127."));
        require(
                lan.isPresent(),
                SEGMENT,
                "%s is not an IPv4 address of one of the host's network interfaces".formatted(address));
        planned.nodes().stream()
                .filter(node -> lan.isPresent() && !lan.get().subnet().contains(node.address()))
                .findFirst()
                .ifPresent(node -> require(
                        false,
                        SEGMENT,
                        "%s (%s) is outside the host's subnet %s"
                                .formatted(
                                        node.name(), node.address(), lan.get().subnet())));
        require(
                config.pods().overlaps(config.podSubnet(planned.self())),
                RANGE,
                "The pod range %s is too small for another node".formatted(config.pods()));
        List<Lan.Route> routes = Files.exists(bundles.paths().node()) ? List.of() : Lan.routes();
        for (Subnet range : List.of(config.pods(), config.services())) {
            Stream.concat(lan.map(Lan::subnet).stream(), routes.stream().map(Lan.Route::target))
                    .filter(range::overlaps)
                    .findFirst()
                    .ifPresent(used -> require(
                            false,
                            RANGE,
                            "%s overlaps the network %s, which the host already uses".formatted(range, used)));
        }
    }

    private void checkVirtualIp(String ip) throws IOException {
        Optional<Subnet> subnet = Lan.of(planned.self().address()).map(Lan::subnet);
        if (subnet.isEmpty() || !isRoot() || HostPrograms.find("ip").isEmpty()) {
            return; // already reported
        }
        if (!subnet.get().isHostAddress(ip)) {
            require(false, VIRTUAL_IP, "%s is not a host address in the subnet %s".formatted(ip, subnet.get()));
            return;
        }
        inUse(List.of(ip)).forEach(used -> require(false, VIRTUAL_IP, used + " is already in use"));
    }

    /** @param held the addresses that the cluster already has */
    private void checkPool(List<String> pool, List<String> held) throws IOException {
        if (planned.self().role() != NodeRole.CONTROL_PLANE
                || !isRoot()
                || HostPrograms.find("ip").isEmpty()) {
            return;
        }
        Set<String> connected = Lan.devicesFor(pool).keySet();
        // An upgrade must not be refused because a cable is unplugged.
        pool.stream()
                .filter(ip -> !connected.contains(ip) && (planned.replaces().isEmpty() || !held.contains(ip)))
                .findFirst()
                .ifPresent(ip -> require(false, POOL, ip + " is not a host address in any network of the host"));
        inUse(connected.stream().filter(ip -> !held.contains(ip)).toList())
                .forEach(ip -> require(false, POOL, ip + " is already in use"));
    }

    /** A firewall may drop the probe, but the machine still answers the ARP request that precedes it. */
    private static List<String> inUse(List<String> addresses) throws IOException {
        for (String ip : addresses) {
            HostPrograms.run("ip", "neighbour", "flush", "to", ip);
        }
        Collection<String> silent = addresses.isEmpty() ? List.of() : HostProbe.silent(addresses);
        List<String> used = new ArrayList<>();
        for (String ip : addresses) {
            if (!silent.contains(ip) || Lan.neighbour(ip).isPresent()) {
                used.add(ip);
            }
        }
        return used;
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private void require(boolean condition, RefusalType type, String detail) {
        if (!condition) {
            missing.add(new Reason(type, detail));
        }
    }

    /** Returns an empty string for a missing file, which is how the kernel shows a missing feature or process. */
    private static String read(String file) {
        try {
            return String.join("\n", Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return "";
        }
    }
}
