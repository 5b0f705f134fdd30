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

/** Limits the number of REST connections. An authenticated connection is never evicted. Thread-safe. */
final class ConnectionCap implements HttpConfiguration.Customizer {
    static final int MAX_ANONYMOUS = 200;
    static final int MAX_SIGNED_IN = 200;

    /** The connection limit per user. Any further connections are treated as anonymous. One browser needs seven. */
    static final int MAX_PER_USER = 48;

    final ConnectionLimiter limiter = new ConnectionLimiter(MAX_ANONYMOUS, MAX_SIGNED_IN, MAX_PER_USER);

    /** Exposes the connection to {@code AuthenticationFilter}, which assigns it to a user. */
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
            Subscription protection = limiter.keepOpen(end.getChannel(), source)::run;
            return end.getChannel().isOpen() ? Optional.of(protection) : Optional.empty();
        }

        @Override
        public void close() {
            end.close();
        }

        @Override
        public Duration idleTimeout(Duration timeout) {
            long before = end.getIdleTimeout();
            end.notIdle(); // the time that the handler has taken is not the client's pause
            end.setIdleTimeout(timeout.toMillis());
            return Duration.ofMillis(before);
        }
    }
}
