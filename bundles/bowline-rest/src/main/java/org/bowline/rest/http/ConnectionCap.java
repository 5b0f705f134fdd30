package org.bowline.rest.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Subscription;
import org.bowline.base.connection.HalfOpenConnections;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections, as an open one takes some 100 KiB of a small heap and costs its sender nothing. One over
 * which a user has signed in stays until it ends; of the others, an old one is closed for a new one.
 *
 * <p>Jetty has {@code NetworkConnectionLimit}, which counts for connectors that have yet to start; Felix has started
 * them before it asks. Safe for use by any thread.
 */
final class ConnectionCap implements SelectorManager.AcceptListener, Connection.Listener, HttpConfiguration.Customizer {
    static final int MOST_ANONYMOUS = 200;
    static final int MOST_SIGNED_IN = 200;

    /** Further ones of a user count as anonymous; a browser needs seven. */
    static final int MOST_OF_USER = 48;

    private static final int MOST_KNOWN = 1000; // the address used longest ago is forgotten
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionCap.class);

    private final HalfOpenConnections<SelectableChannel> anonymous =
            new HalfOpenConnections<>(MOST_ANONYMOUS, this::isKnown, this::close);
    private final Map<SelectableChannel, EndPoint> open = new ConcurrentHashMap<>();
    // Guarded by this.
    private final Map<SelectableChannel, String> signedIn = new HashMap<>(); // to the user's name
    private final Map<String, Integer> byUser = new HashMap<>();

    /** Addresses from which somebody has signed in; read under the lock of {@code anonymous}. */
    private final Set<InetAddress> known = Collections.synchronizedSet(new LinkedHashSet<>());

    /** Before Jetty makes anything for it: too many would take the last file descriptors that the agent needs. */
    @Override
    public void onAccepting(SelectableChannel channel) {
        try {
            SocketAddress remote = ((SocketChannel) channel).getRemoteAddress();
            if (!(remote instanceof InetSocketAddress from)) {
                return;
            }
            if (!anonymous.enter(channel, from.getAddress())) {
                LOG.debug("There are too many connections; one more is closed, of {}", from);
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("A connection ended before it had begun", e);
        }
    }

    @Override
    public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
        anonymous.leave(channel);
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection.getEndPoint() instanceof SocketChannelEndPoint end) { // not the one in TLS
            open.put(end.getChannel(), end);
            if (!end.getChannel().isOpen()) { // it was closed for another one meanwhile
                end.close();
            }
        }
    }

    private boolean isKnown(InetAddress address) {
        return known.contains(address);
    }

    private void close(SelectableChannel channel) {
        EndPoint end = open.get(channel);
        if (end != null) {
            end.close();
            return;
        }
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("A connection did not close", e);
        }
    }

    @Override
    public void onClosed(Connection connection) {
        if (!(connection.getEndPoint() instanceof SocketChannelEndPoint end)) {
            return;
        }
        if (end.isOpen()) {
            return; // Jetty has detected the protocol, and continues with another Connection on the same socket
        }
        SelectableChannel channel = end.getChannel();
        open.remove(channel);
        synchronized (this) {
            anonymous.leave(channel);
            String user = signedIn.remove(channel);
            if (user != null) {
                byUser.computeIfPresent(user, (name, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    /** Lets {@code AuthenticationFilter} say who uses the connection. */
    @Override
    public Request customize(Request request, HttpFields.Mutable headers) {
        EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
        while (end instanceof EndPoint.Wrapper inner) {
            end = inner.unwrap();
        }
        if (end instanceof SocketChannelEndPoint socket
                && end.getRemoteSocketAddress() instanceof InetSocketAddress remote) {
            request.setAttribute(Client.CONNECTION, new SocketConnection(this, socket, remote.getAddress()));
        }
        return request;
    }

    private record SocketConnection(ConnectionCap cap, SocketChannelEndPoint end, InetAddress source)
            implements Client.Connection {
        @Override
        public void signedIn(String user) {
            cap.signIn(end.getChannel(), user, source);
        }

        @Override
        public Optional<Subscription> keepOpen() {
            SelectableChannel channel = end.getChannel();
            Subscription kept = cap.anonymous.leave(channel) ? () -> cap.enterAgain(channel, source) : () -> {};
            return channel.isOpen() ? Optional.of(kept) : Optional.empty();
        }

        @Override
        public void close() {
            end.close();
        }

        @Override
        public Duration idleTimeout(Duration silence) {
            long before = end.getIdleTimeout();
            end.setIdleTimeout(silence.toMillis());
            return Duration.ofMillis(before);
        }
    }

    /** As the newest anonymous connection. */
    private void enterAgain(SelectableChannel channel, InetAddress source) {
        if (!anonymous.enter(channel, source)) {
            close(channel);
        } else if (!channel.isOpen()) { // onClosed may have come before
            anonymous.leave(channel);
        }
    }

    private void signIn(SelectableChannel channel, String user, InetAddress source) {
        synchronized (known) {
            known.remove(source);
            known.add(source);
            if (known.size() > MOST_KNOWN) {
                known.remove(known.iterator().next());
            }
        }
        synchronized (this) {
            boolean hasPlace = signedIn.size() < MOST_SIGNED_IN && byUser.getOrDefault(user, 0) < MOST_OF_USER;
            if (hasPlace && anonymous.leave(channel)) { // else it has signed in before, or just ended
                signedIn.put(channel, user);
                byUser.merge(user, 1, Integer::sum);
            }
        }
    }
}
