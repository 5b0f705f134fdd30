package org.bowline.spi.shell;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.bowline.api.ConditionWait;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * The loop in which commands wait for a module. It looks the module's service up for each reading, so the wait survives
 * an update of that module, or of the command's own.
 *
 * <p>Thread-safe.
 */
public final class ServiceWait<S> {
    private static final Duration MISSING_TIMEOUT = Duration.ofMinutes(1); // ample time for a module to load its state

    private final ServiceLookup services;
    private final Class<S> type;
    private final BiFunction<S, Runnable, Subscription> watch;
    private final LongSupplier nanoTime;

    /**
     * @param type an interface of the API. A module's own classes are replaced with it
     * @param watch registers a change listener, such as {@code Clusters::watch}
     */
    public ServiceWait(ServiceLookup services, Class<S> type, BiFunction<S, Runnable, Subscription> watch) {
        this(services.independentOfCaller(), type, watch, System::nanoTime);
    }

    ServiceWait(
            ServiceLookup services, Class<S> type, BiFunction<S, Runnable, Subscription> watch, LongSupplier nanoTime) {
        this.services = services;
        this.type = type;
        this.watch = watch;
        this.nanoTime = nanoTime;
    }

    /**
     * Blocks until a condition holds for the current service.
     *
     * @return false on timeout
     * @throws InterruptedException after Ctrl-C, or if the client disconnects
     */
    public boolean until(Predicate<S> condition, Duration limit) throws InterruptedException {
        return ConditionWait.until(
                this::watchAll, () -> services.query(type, condition::test).anyMatch(met -> met), limit);
    }

    /**
     * Blocks until something that a service reports has settled.
     *
     * @param name names it in a refusal, such as "The operation volume-3f"
     * @param read returns its current state; empty if the service does not know it
     * @param show prints a state. It is called for every reading, so use {@link CommandOutput#progressOf}
     * @return the settled state; empty on timeout
     * @throws RefusedException {@code NOT_FOUND} if the running services have not known it for a minute
     * @throws InterruptedException after Ctrl-C, or if the client disconnects
     */
    public <V> Optional<V> follow(
            String name, Function<S, Optional<V>> read, Consumer<V> show, Predicate<V> settled, Duration limit)
            throws RefusedException, InterruptedException {
        Follower<V> follower = new Follower<>(read, show, settled);
        if (!ConditionWait.until(this::watchAll, follower::poll, limit)) {
            return Optional.empty();
        }
        if (follower.state == null) {
            throw new RefusedException(
                    Refusal.NOT_FOUND,
                    name + " no longer exists on this host, or its module is not running; see op:list");
        }
        return Optional.of(follower.state);
    }

    /** Services that appear later are only polled. */
    private Subscription watchAll(Runnable changed) {
        List<Subscription> watches =
                services.query(type, service -> watch.apply(service, changed)).toList();
        return () -> watches.forEach(Subscription::close);
    }

    private final class Follower<V> {
        private final Function<S, Optional<V>> read;
        private final Consumer<V> show;
        private final Predicate<V> settled;
        private long missingSince = nanoTime.getAsLong();
        private @Nullable V state;

        Follower(Function<S, Optional<V>> read, Consumer<V> show, Predicate<V> settled) {
            this.read = read;
            this.show = show;
            this.settled = settled;
        }

        /** Reads and shows the state, and returns whether the wait is over. */
        boolean poll() {
            long now = nanoTime.getAsLong();
            List<Optional<V>> answers = services.query(type, read).toList();
            state = answers.stream().flatMap(Optional::stream).findFirst().orElse(null);
            if (state != null || answers.isEmpty()) {
                missingSince = now;
            }
            if (state == null) {
                return now - missingSince > MISSING_TIMEOUT.toNanos();
            }
            show.accept(state);
            return settled.test(state);
        }
    }
}
