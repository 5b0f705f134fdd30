package org.bowline.itests.netns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A LAN of network namespaces on one bridge. Each host has its own namespace and address, and this process is host
 * number 1. Requires root, {@code ip}, {@code tc} and {@code iptables}. {@link #close} removes everything that was
 * created, except for an {@code unreachable} route to each subnet. These routes keep a client that outlives the network
 * from sending to this machine's default gateway.
 */
public final class VirtualNetwork implements AutoCloseable {
    /** Concurrent JVMs use different numbers, so they do not share a bridge or subnet. */
    private static final int LAN = Integer.getInteger("bowline.lan", 0);

    static final String SELF = address(1);

    /** A second address for this process, in a different subnet on the same LAN. */
    private static final String SELF_ELSEWHERE = addressElsewhere(1);

    private static final String BRIDGE = "bowline" + LAN;

    /** The name prefix of namespaces and interfaces. */
    private static final String PREFIX = "bw" + LAN + "-";

    /** The highest metric that a route can have. */
    private static final long LOWEST_PRIORITY = 0xFFFF_FFFFL;

    private final List<Host> hosts = new ArrayList<>();

    public VirtualNetwork() throws IOException {
        close(); // clean up after a killed run
        for (String subnet : List.of(address(0), addressElsewhere(0))) {
            run("ip route replace unreachable " + subnet + "/24 metric " + LOWEST_PRIORITY);
        }
        run("ip link add " + BRIDGE + " type bridge");
        run("ip addr add " + SELF + "/24 dev " + BRIDGE);
        run("ip addr add " + SELF_ELSEWHERE + "/24 dev " + BRIDGE);
        run("ip link set " + BRIDGE + " up");
    }

    /** The address with the given host number. */
    static String address(int number) {
        return "10.77." + LAN + "." + number;
    }

    /** The address with the given host number in the second subnet. */
    static String addressElsewhere(int number) {
        return "10.78." + LAN + "." + number;
    }

    /** Adds a host at the {@link #address} with the given number. */
    public Host host(int number) throws IOException {
        Host host = new Host(number);
        hosts.add(host);
        return host;
    }

    /** Whether the kernel supports netem for packet delay and loss. */
    public boolean hasNetem() throws IOException {
        try {
            run("tc qdisc add dev " + BRIDGE + " root netem delay 1ms");
        } catch (IOException e) {
            return false;
        }
        run("tc qdisc del dev " + BRIDGE + " root");
        return true;
    }

    /** A namespace with one network interface. */
    public static final class Host {
        private final String namespace;
        private final String card;
        private String ip;
        private boolean shaped;

        private Host(int number) throws IOException {
            namespace = PREFIX + number;
            card = PREFIX + number;
            ip = address(number);
            run("ip netns add " + namespace);
            run("ip link add " + card + " type veth peer name eth0 netns " + namespace);
            run("ip link set " + card + " master " + BRIDGE + " up");
            in("ip link set lo up");
            in("ip addr add " + ip + "/24 dev eth0");
            in("ip link set eth0 up");
        }

        public String ip() {
            return ip;
        }

        /** The command prefix that runs a process in this namespace. */
        public String[] command() {
            return new String[] {"ip", "netns", "exec", namespace};
        }

        /** The namespace file, for {@code nsenter}. */
        public String namespaceFile() {
            return "/run/netns/" + namespace;
        }

        /** Changes the host's address, as DHCP might. */
        void moveTo(String other) throws IOException {
            in("ip addr del " + ip
                    + "/24 dev eth0"); // delete first: deleting a primary address also removes secondary ones
            in("ip addr add " + other + "/24 dev eth0");
            ip = other;
        }

        /** Adds a /32 address to the LAN interface, as the holder of a virtual IP does. */
        void addVirtualIp(String address) throws IOException {
            in("ip addr add " + address + "/32 dev eth0");
        }

        /** Adds the bridge of a Kubernetes node, with one pod interface. */
        void addPodBridge(String address) throws IOException {
            in("ip link add cni-bowline up type bridge");
            in("ip addr add " + address + "/24 dev cni-bowline");
            in("ip link add veth1 up master cni-bowline type veth peer name veth2");
            in("ip link set veth2 up");
        }

        /** Starts dropping address announcements from other hosts. */
        void dropAnnouncements() throws IOException {
            in("iptables -A INPUT -p udp --dport 5083 -j DROP");
        }

        /** Starts dropping all incoming packets from the given hosts. */
        void dropPacketsFrom(Collection<Host> others) throws IOException {
            for (Host other : others) {
                in("iptables -A INPUT -s " + other.ip + " -j DROP");
            }
        }

        /** Drops the given fraction of the packets from all other hosts except {@link #SELF}. */
        void setPacketLoss(double share) throws IOException {
            in("iptables -A INPUT ! -s "
                    + SELF
                    + " -i eth0 -m statistic --mode random --probability "
                    + share
                    + " -j DROP");
        }

        /** Limits the outgoing rate with a token bucket. */
        void slow(String rate) throws IOException {
            in("tc qdisc add dev eth0 root tbf rate " + rate + " burst 64kb latency 400ms");
        }

        void fast() throws IOException {
            in("tc qdisc del dev eth0 root");
        }

        /**
         * Limits the rate in both directions with a token bucket. The burst size is large enough for the 64 KiB frames
         * that the kernel passes to an interface. The queue holds 50 ms of traffic.
         *
         * @param mbits the rate in Mbit/s; 0 removes the limit, together with any delay and loss
         */
        public void shape(double mbits) throws IOException {
            if (shaped) {
                run("tc qdisc del dev " + card + " root");
                fast();
            }
            shaped = mbits > 0;
            if (shaped) {
                long bytes = (long) (mbits * 1e6 / 8); // per second
                String bucket = " root handle 1: tbf rate " + bytes * 8 + "bit burst " + Math.max(70_000, bytes / 500)
                        + " limit " + Math.max(256 << 10, bytes / 20);
                run("tc qdisc add dev " + card + bucket);
                in("tc qdisc add dev eth0" + bucket);
            }
        }

        /** Delays and drops incoming packets. Requires netem and a shaped link. */
        public void impair(double delayMillis, double lossPercent) throws IOException {
            run("tc qdisc add dev " + card + " parent 1:1 netem limit 20000 delay " + delayMillis + "ms loss "
                    + lossPercent + "%");
        }

        /** Sets the congestion control algorithm for new TCP connections, such as {@code reno}. */
        public void congestionControl(String name) throws IOException {
            in("sysctl -qw net.ipv4.tcp_congestion_control=" + name);
        }

        /** Disconnects the host from the bridge, or reconnects it. Its own interface stays up. */
        public void connect(boolean connected) throws IOException {
            run("ip link set " + card + (connected ? " master " + BRIDGE : " nomaster"));
        }

        /** The bytes sent so far, including headers. */
        public long sent() throws IOException {
            return counter(0); // bytes received by the bridge side of the pair
        }

        /** The bytes received so far, including headers. */
        public long received() throws IOException {
            return counter(8);
        }

        private long counter(int column) throws IOException {
            for (String line : Files.readAllLines(Path.of("/proc/self/net/dev"))) {
                String[] words = line.strip().split("[: ]+");
                if (words[0].equals(card)) {
                    return Long.parseLong(words[1 + column]);
                }
            }
            throw new IOException("no such interface: " + card);
        }

        /** Removes all packet filters. */
        void heal() throws IOException {
            in("iptables -F INPUT");
        }

        private void in(String command) throws IOException {
            run("ip netns exec " + namespace + " " + command);
        }
    }

    /** Partitions the network by blocking all traffic between the two sides. */
    static void split(Collection<Host> one, Collection<Host> other) throws IOException {
        for (Host host : one) {
            host.dropPacketsFrom(other);
        }
        for (Host host : other) {
            host.dropPacketsFrom(one);
        }
    }

    void heal() throws IOException {
        for (Host host : hosts) {
            host.heal();
        }
    }

    private static void run(String command) throws IOException {
        Process process =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(command + ": " + printed.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted in " + command, e);
        }
    }

    /** Removes all namespaces, interfaces and the bridge. The agents must already have exited. */
    @Override
    public void close() throws IOException {
        List<String> commands = new ArrayList<>();
        for (String card : lines("ip -br link show type veth")) {
            if (card.startsWith(PREFIX)) { // lingering sockets keep a deleted namespace and its interfaces alive
                commands.add("ip link del " + card.split("[@ ]")[0]);
            }
        }
        for (String namespace : lines("ip netns list")) {
            if (namespace.startsWith(PREFIX)) {
                commands.add("ip netns del " + namespace.split(" ")[0]);
            }
        }
        if (lines("ip -br link show type bridge").stream().anyMatch(line -> line.startsWith(BRIDGE + " "))) {
            commands.add("ip link del " + BRIDGE);
        }
        for (String command : commands) {
            run(command);
        }
    }

    private static List<String> lines(String command) throws IOException {
        Process process = new ProcessBuilder(command.split(" ")).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
