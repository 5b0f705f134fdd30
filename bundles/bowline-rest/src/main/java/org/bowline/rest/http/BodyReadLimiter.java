package org.bowline.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import org.bowline.base.connection.HalfOpenConnections;
import org.bowline.spi.rest.Role;

/**
 * Limits the number of threads that are blocked reading request bodies. Each user has a quota. Anonymous clients share
 * a separate limit. When that limit is reached, the connection that has been blocked the longest is closed.
 * Thread-safe.
 */
final class BodyReadLimiter {
    static final int MAX_PER_USER = 6;
    private static final int MAX_SIGNED_IN = 12;
    private static final int MAX_ANONYMOUS = 8;

    // A single instance, because the server has a single thread pool.
    static final BodyReadLimiter ALL = new BodyReadLimiter();

    private final HalfOpenConnections<Client.Connection> anonymous =
            new HalfOpenConnections<>(MAX_ANONYMOUS, address -> false, Client.Connection::close);
    private final RequestLimit users = new RequestLimit(MAX_SIGNED_IN, MAX_PER_USER);

    /**
     * Returns whether another thread may block. If this returns true, the caller must later call {@link #leave} for the
     * same request.
     */
    boolean enter(HttpServletRequest request) {
        if (request.getAttribute(Client.ATTRIBUTE) instanceof Client client && client.role() != Role.ANYONE) {
            return users.enter(client.name(), false);
        }
        return !(request.getAttribute(Client.CONNECTION) instanceof Client.Connection connection)
                || anonymous.enter(connection, connection.source());
    }

    void leave(HttpServletRequest request) {
        if (request.getAttribute(Client.ATTRIBUTE) instanceof Client client && client.role() != Role.ANYONE) {
            users.leave(client.name(), false);
        } else if (request.getAttribute(Client.CONNECTION) instanceof Client.Connection connection) {
            anonymous.leave(connection);
        }
    }
}
