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

/** The machine as the kernel knows it; no name server is ever asked. Safe for use by any thread. */
final class LocalMachine {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMachine.class);
    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final List<String> LOOPBACK = List.of("127.0.0.1");

    private static final int ANY_PORT = 9; // discard, RFC 863

    /** Some systems take a card's addresses away with its link; for so long they may be back. */
    private static final Duration LAPSE = Duration.ofMinutes(10);

    private final Map<Place, Told> told = new TreeMap<>(Place.ORDER); // guarded by this

    String name() {
        try {
            String name = Files.readString(KERNEL_NAME).strip();
            return name.isEmpty() ? "host" : name;
        } catch (IOException e) {
            LOG.warn("{} cannot be read, this host is called \"host\"", KERNEL_NAME, e);
            return "host";
        }
    }

    /** Addresses that others may reach, IPv4 first; loopback if there is none. */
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
            LOG.warn("The machine does not tell its addresses; set addresses in bowline.yaml", e);
        }
        return addresses(cards, System.nanoTime());
    }

    /** The address from which packets to that one go; nothing is sent to find out. */
    Optional<String> towards(String other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(IpLiteral.parse(other).orElseThrow(), ANY_PORT));
            return Optional.of(IpLiteral.of(socket.getLocalAddress()));
        } catch (SocketException e) {
            LOG.debug("No way leads to {} now", other, e);
            return Optional.empty();
        }
    }

    /**
     * The addresses of the oldest card come first, so that the host's first address does not change when a card is
     * added. A card contributes no address before it has had a link, but keeps its addresses while a switch restarts.
     *
     * @param now a clock that only goes forward, in nanoseconds
     */
    synchronized List<String> addresses(List<Card> cards, long now) {
        for (Card card : cards) {
            Map<Place, List<InetAddress>> borne =
                    card.addresses().stream().collect(Collectors.groupingBy(address -> Place.of(card, address)));
            if (!card.serves()) {
                borne.keySet().retainAll(told.keySet());
            }
            borne.forEach((place, addresses) -> told.put(place, new Told(addresses, card.lan(), now)));
        }
        told.values().removeIf(last -> now - last.seen() > LAPSE.toNanos());
        boolean anyLan = told.values().stream().anyMatch(Told::lan);
        List<String> literals = told.values().stream()
                .filter(last -> last.lan() || !anyLan)
                .flatMap(last -> last.addresses().stream())
                .map(IpLiteral::of)
                .distinct()
                .toList();
        return literals.isEmpty() ? LOOPBACK : literals;
    }

    /** The order of the addresses of all cards; a card may get one kind back before the other. */
    private record Place(boolean ipv6, int card) {
        static final Comparator<Place> ORDER = Comparator.comparing(Place::ipv6).thenComparing(Place::card);

        static Place of(Card card, InetAddress address) {
            return new Place(!(address instanceof Inet4Address), card.index());
        }
    }

    /** @param seen when the card had them last */
    private record Told(List<InetAddress> addresses, boolean lan, long seen) {}

    /**
     * A network card.
     *
     * @param index the kernel's; a card that comes later has a higher one
     * @param addresses those that may be advertised, oldest first
     * @param lan false if it probably leads only to guests; it then counts only if there is no other card
     * @param link whether others can reach it now
     */
    record Card(int index, List<InetAddress> addresses, boolean lan, Link link) {
        /** Asks the kernel. */
        interface Link {
            boolean serves() throws SocketException;
        }

        private boolean serves() {
            try {
                return link.serves();
            } catch (SocketException e) {
                LOG.debug("Network card {} does not answer: it may have gone just now", index, e);
                return false;
            }
        }
    }
}
