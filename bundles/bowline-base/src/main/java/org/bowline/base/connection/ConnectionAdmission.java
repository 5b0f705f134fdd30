package org.bowline.base.connection;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Admission control for a port. Limits both the connections per address and the total number of
 * {@link HalfOpenConnections}. Thread-safe.
 *
 * @param <C> the connection type, which must be compared by identity
 */
public final class ConnectionAdmission<C> {
    private final int perAddress;
    private final Function<C, InetAddress> address;
    private final HalfOpenConnections<C> halfOpen;
    private final Map<InetAddress, Integer> admitted = new HashMap<>(); // guarded by this

    /**
     * @param halfOpen the maximum number of unauthenticated connections; a single address may use up to half
     * @param perAddress the maximum number of connections per address
     * @param address returns the peer's address, even after the connection has closed
     * @param known see {@link HalfOpenConnections}
     * @param close closes a connection that is evicted in favour of a new one
     */
    public ConnectionAdmission(
            int halfOpen,
            int perAddress,
            Function<C, InetAddress> address,
            Predicate<InetAddress> known,
            Consumer<C> close) {
        this.perAddress = perAddress;
        this.address = address;
        this.halfOpen = new HalfOpenConnections<>(halfOpen, known, close);
    }

    /** Tries to admit a new connection. If this returns true, call {@link #leave} when the connection closes. */
    public boolean enter(C connection) {
        InetAddress source = address.apply(connection);
        synchronized (this) {
            if (admitted.getOrDefault(source, 0) >= perAddress) {
                return false;
            }
            admitted.merge(source, 1, Integer::sum);
        }
        boolean entered = halfOpen.enter(connection, source);
        if (!entered) {
            leave(connection);
        }
        return entered;
    }

    /** Marks a connection as authenticated, so that it can no longer be evicted. */
    public void authenticated(C connection) {
        halfOpen.leave(connection);
    }

    /** Releases the slot of a connection that has closed. */
    public void leave(C connection) {
        halfOpen.leave(connection);
        synchronized (this) {
            admitted.computeIfPresent(address.apply(connection), (key, count) -> count == 1 ? null : count - 1);
        }
    }
}
