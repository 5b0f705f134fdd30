package org.bowline.base.connection;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Tracks the connections to a port that have not authenticated yet. Their number is limited, and the limit is lower
 * while the process is short of file descriptors. At the limit, a new connection evicts an existing one, so an attacker
 * cannot lock others out with idle connections.
 *
 * <p>Connections from unknown addresses are evicted first, starting with the oldest one from the address that has the
 * most connections. The last remaining connection from an address is protected for one second, which is enough for a
 * legitimate handshake. A burst of connections (after a power cut, for example) is therefore served in order of
 * arrival.
 *
 * <p>Thread-safe.
 *
 * @param <C> the connection type, which must be compared by identity
 */
public final class HalfOpenConnections<C> {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private record Slot(InetAddress source, long since) {}

    private record Source(int open, boolean known) {}

    /** Orders sources by eviction priority, highest first. */
    private static final Comparator<Source> EVICTION_ORDER =
            Comparator.comparing(Source::known).thenComparingInt(source -> -source.open());

    private final int maxConnections;
    private final Predicate<InetAddress> known;
    private final Consumer<C> close;
    private final LongSupplier nanos;
    private final BooleanSupplier descriptorAvailable;
    private final Map<C, Slot> slots = new LinkedHashMap<>(); // guarded by this, oldest first

    /**
     * @param maxConnections the maximum number of connections; a single address may use up to half
     * @param known tests whether an address has authenticated before or belongs to an expected peer. It is called with
     *     this object's lock held, so it must not wait for another caller of this object
     * @param close closes an evicted connection; called on the thread that adds the new one
     */
    public HalfOpenConnections(int maxConnections, Predicate<InetAddress> known, Consumer<C> close) {
        this(maxConnections, known, close, System::nanoTime, FileDescriptorLimit::take);
    }

    HalfOpenConnections(
            int maxConnections,
            Predicate<InetAddress> known,
            Consumer<C> close,
            LongSupplier nanos,
            BooleanSupplier descriptorAvailable) {
        this.maxConnections = maxConnections;
        this.known = known;
        this.close = close;
        this.nanos = nanos;
        this.descriptorAvailable = descriptorAvailable;
    }

    /**
     * Tries to add a new connection, evicting another one if necessary.
     *
     * @return false if the connection was rejected; the caller must then close it
     */
    public boolean enter(C connection, InetAddress source) {
        Optional<C> evicted = Optional.empty();
        synchronized (this) {
            if (isFull(source) || !descriptorAvailable.getAsBoolean()) {
                evicted = selectVictim(source);
                if (evicted.isEmpty()) {
                    return false;
                }
                slots.remove(evicted.get());
            }
            slots.put(connection, new Slot(source, nanos.getAsLong()));
        }
        evicted.ifPresent(close); // outside the lock, because closing may call back into this object
        return true;
    }

    /**
     * Removes a connection because it has authenticated or closed.
     *
     * @return false if the connection had already been removed or evicted
     */
    public synchronized boolean leave(C connection) {
        return slots.remove(connection) != null;
    }

    private boolean isFull(InetAddress source) {
        return slots.size() >= maxConnections || open().getOrDefault(source, 0) >= maxConnections / 2;
    }

    private Map<InetAddress, Integer> open() {
        Map<InetAddress, Integer> open = new HashMap<>();
        slots.values().forEach(slot -> open.merge(slot.source(), 1, Integer::sum));
        return open;
    }

    private Optional<C> selectVictim(InetAddress source) {
        Map<InetAddress, Source> sources = new HashMap<>();
        open().forEach((address, count) -> sources.put(address, new Source(count, known.test(address))));
        Source own = sources.getOrDefault(source, new Source(0, known.test(source)));
        boolean ownIsFull = own.open() >= maxConnections / 2;
        return slots.entrySet().stream()
                .filter(entry -> !ownIsFull || entry.getValue().source().equals(source))
                .filter(entry -> isEvictable(entry.getValue(), sources, own))
                .min(Comparator.comparing(entry -> sources.get(entry.getValue().source()), EVICTION_ORDER))
                .map(Map.Entry::getKey); // ties go to the older connection
    }

    private boolean isEvictable(Slot slot, Map<InetAddress, Source> sources, Source own) {
        Source other = Objects.requireNonNull(sources.get(slot.source()));
        if (other.open() > own.open() + 1) {
            return true;
        }
        if (other.known() != own.known()) {
            return own.known();
        }
        boolean graceExpired = nanos.getAsLong() - slot.since() > GRACE_PERIOD.toNanos();
        return graceExpired && other.open() >= own.open();
    }
}
