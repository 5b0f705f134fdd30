package org.bowline.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import org.bowline.base.connection.HalfOpenConnections;
import org.bowline.spi.rest.Role;

/**
 * Limits the threads that wait for the rest of a body. Each user has a share of them. Anonymous clients have their own,
 * and the one that has kept a thread waiting longest is closed for the next. Safe for use by any thread.
 */
final class BodyReadLimiter {
    static final int MOST_OF_USER = 6;
    private static final int MOST_OF_USERS = 12;
    private static final int MOST_ANONYMOUS = 8;

    // One for the server, as its threads are.
    static final BodyReadLimiter ALL = new BodyReadLimiter();

    private final HalfOpenConnections<Client.Connection> anonymous =
            new HalfOpenConnections<>(MOST_ANONYMOUS, address -> false, Client.Connection::close);
    private final RequestLimit users = new RequestLimit(MOST_OF_USERS, MOST_OF_USER);

    /** Whether one more thread may wait; if so, {@link #leave} must follow for the same request. */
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
