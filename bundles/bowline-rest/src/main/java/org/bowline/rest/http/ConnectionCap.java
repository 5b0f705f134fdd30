package org.bowline.rest.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.bowline.api.Subscription;
import org.bowline.base.jetty.ConnectionLimiter;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;

/** Limits the connections of REST. One over which a user has signed in stays until it ends. Thread-safe. */
final class ConnectionCap implements HttpConfiguration.Customizer {
    static final int MOST_ANONYMOUS = 200;
    static final int MOST_SIGNED_IN = 200;

    /** Further ones of a user count as anonymous; a browser needs seven. */
    static final int MOST_OF_USER = 48;

    final ConnectionLimiter limiter = new ConnectionLimiter(MOST_ANONYMOUS, MOST_SIGNED_IN, MOST_OF_USER);

    /** Lets {@code AuthenticationFilter} say who uses the connection. */
    @Override
    public Request customize(Request request, HttpFields.Mutable headers) {
        ConnectionLimiter.socket(request).ifPresent(socket -> {
            if (socket.getRemoteSocketAddress() instanceof InetSocketAddress remote) {
                request.setAttribute(Client.CONNECTION, new SocketConnection(limiter, socket, remote.getAddress()));
            }
        });
        return request;
    }

    private record SocketConnection(ConnectionLimiter limiter, SocketChannelEndPoint end, InetAddress source)
            implements Client.Connection {
        @Override
        public void signedIn(String user) {
            limiter.protect(end, user);
        }

        @Override
        public Optional<Subscription> keepOpen() {
            Subscription kept = limiter.keepOpen(end.getChannel(), source)::run;
            return end.getChannel().isOpen() ? Optional.of(kept) : Optional.empty();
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
}
