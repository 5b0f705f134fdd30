package org.bowline.peers;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bowline.base.net.NetworkCards;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Datagrams to and from all hosts on the links of this machine, over IPv4 or IPv6. They go to the groups to which every
 * host belongs (224.0.0.1, ff02::1): no router passes them on, and a switch passes them without having been asked to.
 * Safe for use by one thread; no call waits.
 */
final class LanSocket implements Closeable {
    /** UDP, on all hosts alike. Several agents on one machine share it. */
    static final int PORT = 5083;

    private static final Logger LOG = LoggerFactory.getLogger(LanSocket.class);

    /** A network card with the addresses at which others may reach this host. */
    record Card(int index, String name, List<InetAddress> addresses) {
        /** Those that are up now and have any; empty if the machine does not tell. */
        static List<Card> all() {
            List<Card> cards = new ArrayList<>();
            try {
                for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                    List<InetAddress> addresses = NetworkCards.addresses(card).stream()
                            .filter(LanAnnouncement::isDiallable)
                            .toList();
                    if (!addresses.isEmpty() && card.isUp() && card.supportsMulticast()) {
                        cards.add(new Card(card.getIndex(), card.getName(), addresses));
                    }
                }
            } catch (IOException e) {
                LOG.debug("The machine does not tell its network cards now", e);
            }
            return cards;
        }
    }

    private final DatagramChannel channel;
    private final InetSocketAddress everybody;

    private LanSocket(DatagramChannel channel, InetSocketAddress everybody) {
        this.channel = channel;
        this.everybody = everybody;
    }

    /** One for IPv4 and one for IPv6, as far as this machine has them; hears through those cards. */
    static List<LanSocket> open(Collection<Card> cards) {
        List<LanSocket> sockets = new ArrayList<>();
        open(StandardProtocolFamily.INET, "0.0.0.0", "224.0.0.1", cards).ifPresent(sockets::add);
        open(StandardProtocolFamily.INET6, "::", "ff02::1", cards).ifPresent(sockets::add);
        return sockets;
    }

    private static Optional<LanSocket> open(ProtocolFamily family, String any, String group, Collection<Card> cards) {
        try {
            InetAddress everybody = InetAddress.getByName(group);
            DatagramChannel channel = DatagramChannel.open(family);
            LanSocket socket = new LanSocket(channel, new InetSocketAddress(everybody, PORT));
            try {
                channel.configureBlocking(false);
                channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1);
                channel.bind(new InetSocketAddress(InetAddress.getByName(any), PORT));
            } catch (IOException e) {
                socket.close();
                throw e;
            }
            cards.stream().filter(socket::reaches).forEach(socket::join);
            return Optional.of(socket);
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("Hosts are not looked for through {}", group, e);
            return Optional.empty();
        }
    }

    private void join(Card card) {
        try {
            channel.join(everybody.getAddress(), NetworkInterface.getByIndex(card.index()));
        } catch (IOException | RuntimeException e) { // null: the card has gone
            LOG.debug("Nothing is heard through {}", card.name(), e);
        }
    }

    /** Whether that card has an address of this socket's kind. */
    boolean reaches(Card card) {
        boolean ipv4 = everybody.getAddress() instanceof Inet4Address;
        return card.addresses().stream().anyMatch(ip -> ip instanceof Inet4Address == ipv4);
    }

    /** Sends to everybody on that card's link; whether it comes there is not known. */
    void send(Card card, byte[] datagram) {
        try {
            NetworkInterface out = NetworkInterface.getByIndex(card.index());
            channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, out);
            channel.send(ByteBuffer.wrap(datagram), everybody);
        } catch (IOException | RuntimeException e) { // null: the card has gone
            LOG.debug("Nothing is said through {}", card.name(), e);
        }
    }

    /**
     * Takes the next datagram that has come.
     *
     * @param into is cleared, filled and flipped; what is longer is cut
     * @return who sent it; empty if there is none
     */
    Optional<InetAddress> receive(ByteBuffer into) {
        into.clear();
        try {
            SocketAddress from = channel.receive(into);
            into.flip();
            return Optional.ofNullable(from).map(at -> ((InetSocketAddress) at).getAddress());
        } catch (IOException e) {
            LOG.debug("Nothing can be heard now", e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Closing UDP port {}", PORT, e);
        }
    }
}
