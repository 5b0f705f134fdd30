package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Listens and connects in any {@link NetworkNamespace}. The servers respond to each TCP connection and each datagram
 * with the client's address. Thread-safe; the owner closes it.
 */
public final class Connections implements AutoCloseable {
    private final Selector servers = Selector.open();
    private volatile boolean closed;
    private final Thread thread = new Thread(this::serve, "connections");

    /** @param name identifies the attempt in a test's message */
    public record Attempt(String name, NetworkNamespace from, boolean tcp, String address, int port) {
        @Override
        public String toString() {
            return "%s %s:%d/%s".formatted(name, address, port, tcp ? "TCP" : "UDP");
        }
    }

    public Connections() throws IOException {
        thread.setDaemon(true);
        thread.start();
    }

    /** Serves the ports with both protocols. */
    public void listen(NetworkNamespace namespace, List<Integer> ports) throws IOException {
        for (int port : ports) {
            InetSocketAddress any = new InetSocketAddress(port);
            namespace.call(() -> {
                ServerSocketChannel.open(StandardProtocolFamily.INET)
                        .bind(any, 1024)
                        .configureBlocking(false)
                        .register(servers, SelectionKey.OP_ACCEPT);
                return DatagramChannel.open(StandardProtocolFamily.INET)
                        .bind(any)
                        .configureBlocking(false)
                        .register(servers, SelectionKey.OP_READ);
            });
        }
        servers.wakeup();
    }

    private void serve() {
        try {
            while (!closed) {
                servers.select(Connections::respond);
            }
        } catch (IOException | ClosedSelectorException e) {
            if (!closed) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static void respond(SelectionKey key) {
        try {
            if (key.channel() instanceof ServerSocketChannel server) {
                try (SocketChannel client = server.accept()) {
                    if (client != null) {
                        client.write(text(client.getRemoteAddress()));
                    }
                }
            } else if (key.channel() instanceof DatagramChannel server) {
                SocketAddress client = server.receive(ByteBuffer.allocate(1));
                if (client != null) {
                    server.send(text(client), client);
                }
            }
        } catch (IOException e) { // the client then gets no response, which is what it reports
            System.out.println("Cannot respond to a client: " + e);
        }
    }

    private static ByteBuffer text(SocketAddress client) {
        return StandardCharsets.US_ASCII.encode(
                ((InetSocketAddress) client).getAddress().getHostAddress());
    }

    /**
     * Makes all attempts at once, and returns the address that the server saw for each one that got a response.
     *
     * @param silence how long to wait after the last response
     */
    public static Map<Attempt, String> attempt(List<Attempt> attempts, Duration silence) throws IOException {
        Map<Attempt, String> seen = new HashMap<>();
        List<SelectableChannel> channels = new ArrayList<>();
        try (Selector clients = Selector.open()) {
            for (var group : attempts.stream()
                    .collect(Collectors.groupingBy(Attempt::from))
                    .entrySet()) {
                group.getKey().call(() -> {
                    for (Attempt attempt : group.getValue()) {
                        begin(attempt, clients, channels);
                    }
                    return true;
                });
            }
            while (channels.stream().anyMatch(SelectableChannel::isOpen) && clients.select(silence.toMillis()) > 0) {
                for (SelectionKey key : clients.selectedKeys()) {
                    advance(key).ifPresent(address -> seen.put((Attempt) key.attachment(), address));
                }
                clients.selectedKeys().clear();
            }
        } finally {
            for (SelectableChannel channel : channels) {
                channel.close();
            }
        }
        return seen;
    }

    private static void begin(Attempt attempt, Selector clients, List<SelectableChannel> channels) throws IOException {
        InetSocketAddress target = new InetSocketAddress(attempt.address(), attempt.port());
        SelectableChannel channel = attempt.tcp()
                ? SocketChannel.open(StandardProtocolFamily.INET)
                : DatagramChannel.open(StandardProtocolFamily.INET);
        channels.add(channel.configureBlocking(false));
        try {
            if (channel instanceof SocketChannel tcp) {
                tcp.register(clients, tcp.connect(target) ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, attempt);
            } else if (channel instanceof DatagramChannel udp) {
                udp.connect(target).write(ByteBuffer.allocate(1));
                udp.register(clients, SelectionKey.OP_READ, attempt);
            }
        } catch (SocketException refused) {
            channel.close();
        }
    }

    private static Optional<String> advance(SelectionKey key) throws IOException {
        ByteBuffer response = ByteBuffer.allocate(64);
        try {
            if (key.isConnectable()) {
                ((SocketChannel) key.channel()).finishConnect();
                key.interestOps(SelectionKey.OP_READ);
                return Optional.empty();
            }
            ((ReadableByteChannel) key.channel()).read(response);
            return Optional.of(StandardCharsets.US_ASCII.decode(response.flip()).toString())
                    .filter(text -> !text.isEmpty());
        } catch (SocketException refused) {
            key.channel().close();
            return Optional.empty();
        } finally {
            if (response.limit() < response.capacity()) {
                key.channel().close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        List<SelectionKey> keys = List.copyOf(servers.keys());
        servers.close();
        for (SelectionKey key : keys) {
            key.channel().close();
        }
    }
}
