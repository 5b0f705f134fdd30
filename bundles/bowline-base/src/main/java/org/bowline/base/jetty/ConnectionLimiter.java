package org.bowline.base.jetty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.base.connection.HalfOpenConnections;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of connections to a Jetty server. Each open connection uses about 100 KiB of the agent's small heap
 * but costs the client nothing. Until a connection is {@linkplain #protect protected}, it is one of the
 * {@link HalfOpenConnections} and can be evicted in favour of a new one. Register the limiter with both the connector
 * and its selector manager.
 *
 * <p>Jetty's {@code NetworkConnectionLimit} cannot be used: it applies only to connectors that have not started yet,
 * and Felix starts them before they can be customised. Thread-safe.
 */
public final class ConnectionLimiter implements SelectorManager.AcceptListener, Connection.Listener {
    private static final int MAX_KNOWN = 1000; // addresses; the least recently used is forgotten
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    private final int maxProtected;
    private final int maxPerOwner;
    private final Set<InetAddress> known = Collections.synchronizedSet(new LinkedHashSet<>());
    private final HalfOpenConnections<SelectableChannel> anonymous;
    private final Map<SelectableChannel, EndPoint> open = new ConcurrentHashMap<>();
    private final Map<SelectableChannel, String> owners = new HashMap<>(); // protected connections; guarded by this

    /**
     * Creates a limiter. Connections that would exceed {@code maxProtected} or {@code maxPerOwner} remain anonymous.
     */
    public ConnectionLimiter(int maxAnonymous, int maxProtected, int maxPerOwner) {
        this.anonymous = new HalfOpenConnections<>(maxAnonymous, known::contains, this::close);
        this.maxProtected = maxProtected;
        this.maxPerOwner = maxPerOwner;
    }

    /** Returns the TCP connection that carries a request. */
    public static Optional<SocketChannelEndPoint> socket(Request request) {
        EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
        while (end instanceof EndPoint.Wrapper tls) {
            end = tls.unwrap();
        }
        return end instanceof SocketChannelEndPoint socket ? Optional.of(socket) : Optional.empty();
    }

    /** Runs before Jetty allocates anything, so that a connection flood cannot exhaust the file descriptors. */
    @Override
    public void onAccepting(SelectableChannel channel) {
        try {
            if (((SocketChannel) channel).getRemoteAddress() instanceof InetSocketAddress source
                    && !anonymous.enter(channel, source.getAddress())) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("Failed to accept a connection", e);
        }
    }

    @Override
    public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
        anonymous.leave(channel);
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection.getEndPoint() instanceof SocketChannelEndPoint socket) {
            open.put(socket.getChannel(), socket);
            if (!socket.getChannel().isOpen()) { // evicted before Jetty had created the end point
                socket.close();
            }
        }
    }

    /**
     * Jetty also calls this method when it switches from protocol detection to TLS or HTTP, although the socket stays
     * open.
     */
    @Override
    public synchronized void onClosed(Connection connection) {
        if (connection.getEndPoint() instanceof SocketChannelEndPoint socket && !socket.isOpen()) {
            SelectableChannel channel = socket.getChannel();
            open.remove(channel);
            anonymous.leave(channel);
            owners.remove(channel);
        }
    }

    /**
     * Protects a connection from eviction because it carries an authorised request. From then on, connections from the
     * same address have priority.
     */
    public void protect(SocketChannelEndPoint socket, String owner) {
        if (socket.getRemoteSocketAddress() instanceof InetSocketAddress source) {
            remember(source.getAddress());
        }
        synchronized (this) {
            boolean fits = !owners.containsKey(socket.getChannel())
                    && owners.size() < maxProtected
                    && Collections.frequency(owners.values(), owner) < maxPerOwner;
            if (fits && anonymous.leave(socket.getChannel())) { // leave() fails if the channel just closed
                owners.put(socket.getChannel(), owner);
            }
        }
    }

    /**
     * Protects a connection temporarily. Running the returned task ends the protection, and the connection is then
     * treated as the newest anonymous one.
     */
    public Runnable keepOpen(SelectableChannel channel, InetAddress source) {
        return anonymous.leave(channel) ? () -> reenter(channel, source) : () -> {};
    }

    private void reenter(SelectableChannel channel, InetAddress source) {
        if (!anonymous.enter(channel, source)) {
            close(channel);
        } else if (!channel.isOpen()) { // onClosed may already have been called
            anonymous.leave(channel);
        }
    }

    private void remember(InetAddress source) {
        synchronized (known) {
            known.remove(source);
            known.add(source);
            if (known.size() > MAX_KNOWN) {
                known.remove(known.iterator().next());
            }
        }
    }

    private void close(SelectableChannel channel) {
        try {
            EndPoint socket = open.get(channel);
            if (socket != null) {
                socket.close();
            } else {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("Failed to close an evicted connection", e);
        }
    }
}
