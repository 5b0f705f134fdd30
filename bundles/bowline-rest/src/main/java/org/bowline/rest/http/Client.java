package org.bowline.rest.http;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.spi.rest.Role;

/**
 * The sender of a request, as identified by {@code AuthenticationFilter}.
 *
 * @param name the name of the user or the API token
 * @param account the account id of the user or the API token
 * @param role the client's role
 * @param alive whether the session or token is still valid; long-lived streams check it repeatedly
 * @param forbidden called when a request is refused because of the role, before the response is sent; may block on disk
 *     I/O
 */
public record Client(
        String name, String account, Role role, BooleanSupplier alive, Consumer<RefusedException> forbidden) {
    /** The request attribute that holds the client. */
    public static final String ATTRIBUTE = "org.bowline.rest.client";

    /** The request attribute that holds the {@link Connection}. */
    public static final String CONNECTION = "org.bowline.rest.connection";

    /** A client that has not signed in. */
    public static final Client ANONYMOUS = new Client("anybody", "anonymous", Role.ANYONE, () -> true, refused -> {});

    /** The connection on which a request arrived. */
    public interface Connection {
        /** Assigns the connection to a user, so that it is not evicted to make space for anonymous clients. */
        void signedIn(String user);

        /**
         * Protects the connection from eviction until the result is closed. The caller must limit the number of
         * protected connections.
         *
         * @return empty if the connection is already closed
         */
        Optional<Subscription> keepOpen();

        /** Returns the client's address. */
        InetAddress source();

        /** Closes the connection. Any blocked read fails. */
        void close();

        /** Sets the idle timeout and returns the previous value. */
        Duration idleTimeout(Duration timeout);
    }
}
