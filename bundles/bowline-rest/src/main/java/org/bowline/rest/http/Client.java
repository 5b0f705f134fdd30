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
 * Who sent a request, as {@code AuthenticationFilter} found out.
 *
 * @param name of the user or the API token
 * @param role what they may do
 * @param alive whether the session or token is still good; asked again by what outlasts a request
 * @param forbidden is told when the role does not allow a request, before the client is; may wait for the disk
 */
public record Client(String name, Role role, BooleanSupplier alive, Consumer<RefusedException> forbidden) {
    /** The attribute of a request that holds its client. */
    public static final String ATTRIBUTE = "org.bowline.rest.client";

    /** The attribute of a request that holds its {@link Connection}. */
    public static final String CONNECTION = "org.bowline.rest.connection";

    /** Who did not sign in. */
    public static final Client ANONYMOUS = new Client("anybody", Role.ANYONE, () -> true, refused -> {});

    /** The connection that a request came over. */
    public interface Connection {
        /** It belongs to that user from now on, and is not closed to make place for anonymous clients. */
        void signedIn(String user);

        /**
         * It is not closed to make place for others until the result is closed. The caller limits how many are kept.
         *
         * @return empty if it has been closed already
         */
        Optional<Subscription> keepOpen();

        /** The address of the client. */
        InetAddress source();

        /** Closes it; a thread that waits for its bytes fails. */
        void close();

        /** Sets after how long without a byte it is closed; answers what that was before. */
        Duration idleTimeout(Duration silence);
    }
}
