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
 * Sends and receives datagrams on this machine's local networks, over IPv4 or IPv6. It uses the all-hosts multicast
 * groups (224.0.0.1, ff02::1), which routers never forward and switches deliver without a subscription. Non-blocking
 * and not thread-safe.
 */
final class LanSocket implements Closeable {
    /** The UDP port, which is the same on all hosts. Agents on the same machine share it. */
    static final int PORT = 5083;

    private static final Logger LOG = LoggerFactory.getLogger(LanSocket.class);

    /** A network interface and the addresses at which other hosts may reach it. */
    record Card(int index, String name, List<InetAddress> addresses) {
        /** Returns the interfaces that are up and have a usable address; empty if they cannot be listed. */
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
                LOG.debug("Cannot list the network interfaces", e);
            }
            return cards;
        }
    }

    private final DatagramChannel channel;
    private final InetSocketAddress allHosts;

    private LanSocket(DatagramChannel channel, InetSocketAddress allHosts) {
        this.channel = channel;
        this.allHosts = allHosts;
    }

    /** Opens one socket each for IPv4 and IPv6, where supported, and listens on the given interfaces. */
    static List<LanSocket> open(Collection<Card> cards) {
        List<LanSocket> sockets = new ArrayList<>();
        open(StandardProtocolFamily.INET, "0.0.0.0", "224.0.0.1", cards).ifPresent(sockets::add);
        open(StandardProtocolFamily.INET6, "::", "ff02::1", cards).ifPresent(sockets::add);
        return sockets;
    }

    private static Optional<LanSocket> open(ProtocolFamily family, String any, String group, Collection<Card> cards) {
        try {
            InetAddress allHosts = InetAddress.getByName(group);
            DatagramChannel channel = DatagramChannel.open(family);
            LanSocket socket = new LanSocket(channel, new InetSocketAddress(allHosts, PORT));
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
            LOG.debug("Cannot use multicast group {} for discovery", group, e);
            return Optional.empty();
        }
    }

    private void join(Card card) {
        try {
            channel.join(allHosts.getAddress(), NetworkInterface.getByIndex(card.index()));
        } catch (IOException | RuntimeException e) { // NullPointerException if the interface is gone
            LOG.debug("Cannot listen for announcements on {}", card.name(), e);
        }
    }

    /** Whether the interface has an address in this socket's address family. */
    boolean reaches(Card card) {
        boolean ipv4 = allHosts.getAddress() instanceof Inet4Address;
        return card.addresses().stream().anyMatch(ip -> ip instanceof Inet4Address == ipv4);
    }

    /** Sends the datagram to all hosts on the interface's network. Delivery is not guaranteed. */
    void send(Card card, byte[] datagram) {
        try {
            NetworkInterface out = NetworkInterface.getByIndex(card.index());
            channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, out);
            channel.send(ByteBuffer.wrap(datagram), allHosts);
        } catch (IOException | RuntimeException e) { // NullPointerException if the interface is gone
            LOG.debug("Cannot send an announcement on {}", card.name(), e);
        }
    }

    /**
     * Receives the next pending datagram.
     *
     * @param into the buffer, which is cleared, filled and flipped; longer datagrams are truncated
     * @return the sender, or empty if no datagram is pending
     */
    Optional<InetAddress> receive(ByteBuffer into) {
        into.clear();
        try {
            SocketAddress from = channel.receive(into);
            into.flip();
            return Optional.ofNullable(from).map(at -> ((InetSocketAddress) at).getAddress());
        } catch (IOException e) {
            LOG.debug("Cannot receive announcements", e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Cannot close UDP port {}", PORT, e);
        }
    }
}
