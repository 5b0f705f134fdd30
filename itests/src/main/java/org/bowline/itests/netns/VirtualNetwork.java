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
 * A LAN of network namespaces on one bridge, as root: each host has a namespace and an address of its own, this process
 * has number 1 on the bridge. Made of {@code ip}, {@code tc} and {@code iptables}; what it made is gone after
 * {@link #close}.
 */
public final class VirtualNetwork implements AutoCloseable {
    /** JVMs that run at the same time have different numbers, and so share no bridge and no subnet. */
    private static final int LAN = Integer.getInteger("bowline.lan", 0);

    static final String SELF = address(1);

    /** This process again, on the same LAN in another subnet. */
    private static final String SELF_ELSEWHERE = addressElsewhere(1);

    private static final String BRIDGE = "bowline" + LAN;

    /** Of the names of namespaces and cards. */
    private static final String PREFIX = "bw" + LAN + "-";

    private final List<Host> hosts = new ArrayList<>();

    public VirtualNetwork() throws IOException {
        close(); // what a killed run left behind
        run("ip link add " + BRIDGE + " type bridge");
        run("ip addr add " + SELF + "/24 dev " + BRIDGE);
        run("ip addr add " + SELF_ELSEWHERE + "/24 dev " + BRIDGE);
        run("ip link set " + BRIDGE + " up");
    }

    /** The address of that number on this LAN. */
    static String address(int number) {
        return "10.77." + LAN + "." + number;
    }

    /** The address of that number in the other subnet of this LAN. */
    static String addressElsewhere(int number) {
        return "10.78." + LAN + "." + number;
    }

    /** One more host, at the {@link #address} of that number. */
    public Host host(int number) throws IOException {
        Host host = new Host(number);
        hosts.add(host);
        return host;
    }

    /** Whether the kernel can delay and lose packets. */
    public boolean hasNetem() throws IOException {
        try {
            run("tc qdisc add dev " + BRIDGE + " root netem delay 1ms");
        } catch (IOException e) {
            return false;
        }
        run("tc qdisc del dev " + BRIDGE + " root");
        return true;
    }

    /** One namespace with one network card. */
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

        /** What starts a process in there. */
        public String[] command() {
            return new String[] {"ip", "netns", "exec", namespace};
        }

        /** For {@code nsenter}. */
        public String namespaceFile() {
            return "/run/netns/" + namespace;
        }

        /** Takes its address away and gives it another one, as DHCP might. */
        void moveTo(String other) throws IOException {
            in("ip addr del " + ip + "/24 dev eth0"); // first: it would take a second one along
            in("ip addr add " + other + "/24 dev eth0");
            ip = other;
        }

        /** From now on it does not hear where others say that they are. */
        void hearNoAnnouncements() throws IOException {
            in("iptables -A INPUT -p udp --dport 5083 -j DROP");
        }

        /** From now on nothing of these hosts arrives here. */
        void hearNothingOf(Collection<Host> others) throws IOException {
            for (Host other : others) {
                in("iptables -A INPUT -s " + other.ip + " -j DROP");
            }
        }

        /** Loses so many of the packets of all other hosts, but not those of {@link #SELF}. */
        void lose(double share) throws IOException {
            in("iptables -A INPUT ! -s "
                    + SELF
                    + " -i eth0 -m statistic --mode random --probability "
                    + share
                    + " -j DROP");
        }

        /** Sends at most so much, shaped by a token bucket. */
        void slow(String rate) throws IOException {
            in("tc qdisc add dev eth0 root tbf rate " + rate + " burst 64kb latency 400ms");
        }

        void fast() throws IOException {
            in("tc qdisc del dev eth0 root");
        }

        /**
         * Limits both directions by a token bucket. Its burst holds a whole frame of 64 KiB, as the kernel passes them
         * to a card, and its queue 50 ms.
         *
         * @param mbits per second; 0 takes the limit away, and with it delay and loss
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

        /** Delays and loses packets on their way to this host. Needs netem, and a link that is shaped. */
        public void impair(double delayMillis, double lossPercent) throws IOException {
            run("tc qdisc add dev " + card + " parent 1:1 netem limit 20000 delay " + delayMillis + "ms loss "
                    + lossPercent + "%");
        }

        /** Sets the congestion control of new TCP connections, such as {@code reno}. */
        public void congestionControl(String name) throws IOException {
            in("sysctl -qw net.ipv4.tcp_congestion_control=" + name);
        }

        /** Takes it off the bridge, or puts it back. Its own card stays up. */
        public void connect(boolean connected) throws IOException {
            run("ip link set " + card + (connected ? " master " + BRIDGE : " nomaster"));
        }

        /** Bytes that it has sent so far, with headers. */
        public long sent() throws IOException {
            return counter(0); // what the bridge's end has received
        }

        /** Bytes that it has received so far, with headers. */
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
            throw new IOException("there is no card " + card);
        }

        /** Loses nothing any more, and hears everybody. */
        void heal() throws IOException {
            in("iptables -F INPUT");
        }

        private void in(String command) throws IOException {
            run("ip netns exec " + namespace + " " + command);
        }
    }

    /** Between the two sides nothing gets through any more, in either direction. */
    static void split(Collection<Host> one, Collection<Host> other) throws IOException {
        for (Host host : one) {
            host.hearNothingOf(other);
        }
        for (Host host : other) {
            host.hearNothingOf(one);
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
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(command + ": " + said.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted in " + command, e);
        }
    }

    /** Takes away whatever a lab makes; the agents in it have ended. */
    @Override
    public void close() throws IOException {
        List<String> commands = new ArrayList<>();
        for (String card : lines("ip -br link show type veth")) {
            if (card.startsWith(PREFIX)) { // a namespace outlives its name while sockets linger, and its cards with it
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
