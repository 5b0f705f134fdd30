package org.bowline.identity.host;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.identity.IpLiteral;
import org.bowline.base.net.NetworkCards;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the machine's host name and addresses from the kernel, without any DNS lookup. Thread-safe. */
final class LocalMachine {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMachine.class);
    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final List<String> LOOPBACK = List.of("127.0.0.1");

    private static final int ANY_PORT = 9; // discard, RFC 863

    /** How long to remember an interface's addresses. Some systems remove the addresses when the link goes down. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

    private final Map<SortKey, Observation> observed = new TreeMap<>(SortKey.ORDER); // guarded by this

    String name() {
        try {
            String name = Files.readString(KERNEL_NAME).strip();
            return name.isEmpty() ? "host" : name;
        } catch (IOException e) {
            LOG.warn("Cannot read {}; using the host name \"host\"", KERNEL_NAME, e);
            return "host";
        }
    }

    /** Returns the addresses to advertise, IPv4 first, or the loopback address if there are none. */
    List<String> addresses() {
        List<Card> cards = new ArrayList<>();
        try {
            for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                List<InetAddress> addresses = NetworkCards.addresses(card);
                if (!addresses.isEmpty()) {
                    boolean lan = NetworkCards.scope(card) == NetworkCards.Scope.LAN;
                    cards.add(new Card(card.getIndex(), addresses, lan, () -> card.isUp() && !card.isLoopback()));
                }
            }
        } catch (SocketException e) {
            LOG.warn("Cannot list the machine's addresses; set 'addresses' in bowline.yaml", e);
        }
        return addresses(cards, System.nanoTime());
    }

    /** Returns the local address that would be used to reach the given address. Sends no packets. */
    Optional<String> sourceAddress(String other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(IpLiteral.parse(other).orElseThrow(), ANY_PORT));
            return Optional.of(IpLiteral.of(socket.getLocalAddress()));
        } catch (SocketException e) {
            LOG.debug("No route to {}", other, e);
            return Optional.empty();
        }
    }

    /**
     * Lists addresses starting with the oldest interface, so that adding an interface does not change the host's first
     * address. An interface is ignored until its link first comes up. After that, its addresses are retained through
     * brief outages, such as the restart of a network switch.
     *
     * @param now a monotonic time in nanoseconds
     */
    synchronized List<String> addresses(List<Card> cards, long now) {
        for (Card card : cards) {
            Map<SortKey, List<InetAddress>> current =
                    card.addresses().stream().collect(Collectors.groupingBy(address -> SortKey.of(card, address)));
            if (!card.isUp()) {
                current.keySet().retainAll(observed.keySet());
            }
            current.forEach((key, addresses) -> observed.put(key, new Observation(addresses, card.lan(), now)));
        }
        observed.values().removeIf(last -> now - last.seen() > GRACE_PERIOD.toNanos());
        boolean anyLan = observed.values().stream().anyMatch(Observation::lan);
        List<String> literals = observed.values().stream()
                .filter(last -> last.lan() || !anyLan)
                .flatMap(last -> last.addresses().stream())
                .map(IpLiteral::of)
                .distinct()
                .toList();
        return literals.isEmpty() ? LOOPBACK : literals;
    }

    /** The sort key for addresses. IPv4 and IPv6 are tracked separately, because one may recover before the other. */
    private record SortKey(boolean ipv6, int card) {
        static final Comparator<SortKey> ORDER =
                Comparator.comparing(SortKey::ipv6).thenComparingInt(SortKey::card);

        static SortKey of(Card card, InetAddress address) {
            return new SortKey(!(address instanceof Inet4Address), card.index());
        }
    }

    /** @param seen when the interface last had these addresses */
    private record Observation(List<InetAddress> addresses, boolean lan, long seen) {}

    /**
     * A network interface.
     *
     * @param index the kernel's interface index, which is higher for interfaces that were added later
     * @param addresses the addresses that may be advertised, oldest first
     * @param lan false if the interface probably connects only to local containers or VMs; it is then used only as a
     *     last resort
     * @param link reports whether the link is up
     */
    record Card(int index, List<InetAddress> addresses, boolean lan, Link link) {
        /** Queries the link state from the kernel. */
        interface Link {
            boolean isUp() throws SocketException;
        }

        private boolean isUp() {
            try {
                return link.isUp();
            } catch (SocketException e) {
                LOG.debug("Cannot query network interface {}; it may have just been removed", index, e);
                return false;
            }
        }
    }
}
