package org.bowline.registry;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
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
 * Limits the connections to the registry. Until a connection has carried an authorized request, it is one of the
 * {@link HalfOpenConnections} and can be evicted for a new one. Thread-safe.
 */
final class RegistryConnections implements SelectorManager.AcceptListener, Connection.Listener {

    static final int MAX_ANONYMOUS = 128;

    private static final int MAX_AUTHORIZED = 64; // local and remote ones each; further ones can still be evicted
    private static final int MAX_KNOWN = 1000; // addresses; the least recently used is forgotten
    private static final Logger LOG = LoggerFactory.getLogger(RegistryConnections.class);

    private final Set<InetAddress> known = Collections.synchronizedSet(new LinkedHashSet<>());
    private final HalfOpenConnections<SelectableChannel> anonymous =
            new HalfOpenConnections<>(MAX_ANONYMOUS, known::contains, this::close);
    private final Map<SelectableChannel, EndPoint> open = new ConcurrentHashMap<>();
    private final Set<SelectableChannel> local = new HashSet<>(); // guarded by this
    private final Set<SelectableChannel> remote = new HashSet<>(); // guarded by this

    @Override
    public void onAccepting(SelectableChannel channel) {
        try {
            if (((SocketChannel) channel).getRemoteAddress() instanceof InetSocketAddress source
                    && !anonymous.enter(channel, source.getAddress())) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("A connection to the registry failed while it was accepted", e);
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

    /** Jetty also calls this for a socket that stays open, when it switches from detection to TLS or HTTP. */
    @Override
    public synchronized void onClosed(Connection connection) {
        if (connection.getEndPoint() instanceof SocketChannelEndPoint socket && !socket.isOpen()) {
            SelectableChannel channel = socket.getChannel();
            open.remove(channel);
            anonymous.leave(channel);
            local.remove(channel);
            remote.remove(channel);
        }
    }

    /** Protects the connection of an authorized request from eviction. */
    void onAuthorized(Request request) {
        EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
        while (end instanceof EndPoint.Wrapper tls) {
            end = tls.unwrap();
        }
        if (end instanceof SocketChannelEndPoint socket
                && socket.getRemoteSocketAddress() instanceof InetSocketAddress source) {
            remember(source.getAddress());
            protect(socket.getChannel(), RegistryAccess.isLocal(source) ? local : remote);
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

    private synchronized void protect(SelectableChannel channel, Set<SelectableChannel> authorized) {
        if (authorized.size() < MAX_AUTHORIZED && anonymous.leave(channel)) {
            authorized.add(channel);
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
            LOG.debug("An evicted connection to the registry did not close", e);
        }
    }
}
