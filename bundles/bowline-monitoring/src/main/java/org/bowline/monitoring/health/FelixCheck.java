package org.bowline.monitoring.health;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.felix.hc.api.Result;
import org.apache.felix.hc.api.ResultLog;
import org.bowline.api.Reason;
import org.bowline.api.peers.HealthCheck;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a Felix health check to Bowline's interface. Felix checks may be slow, so the check runs on another thread,
 * and callers wait only briefly before falling back to the last result. Thread-safe.
 */
final class FelixCheck implements HealthCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FelixCheck.class);
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration HANG_TIMEOUT = Duration.ofSeconds(30);

    private final Supplier<Result> check;
    private final String name;
    private final List<String> tags;
    private final Duration interval;
    private final Executor threads;
    private final LongSupplier nanos;

    // Guarded by this.
    private @Nullable CompletableFuture<Optional<Reason>> newest;
    private long started; // a System.nanoTime value
    private Optional<Reason> last = Optional.empty();

    /** @param properties the check's service properties */
    FelixCheck(Supplier<Result> check, Map<String, ?> properties, Executor threads, LongSupplier nanos) {
        this.check = check;
        this.threads = threads;
        this.nanos = nanos;
        name = Stream.of("hc.name", "component.name", "service.id")
                .flatMap(key -> strings(properties.get(key)))
                .findFirst()
                .orElse("unnamed");
        tags = strings(properties.get("hc.tags")).toList();
        interval = Duration.ofMillis(Math.max(
                1000 * number(properties.get("hc.async.intervalInSec")),
                number(properties.get("hc.resultCacheTtlInMs"))));
    }

    /** Returns the values of a service property, which may be a single value, an array or a collection. */
    private static Stream<String> strings(@Nullable Object property) {
        Stream<?> values = property instanceof Object[] array
                ? Stream.of(array)
                : property instanceof Collection<?> all ? all.stream() : Stream.ofNullable(property);
        return values.map(String::valueOf).filter(text -> !text.isBlank());
    }

    private static long number(@Nullable Object property) {
        return strings(property)
                .filter(text -> text.matches("[0-9]{1,9}"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<String> tags() {
        return tags;
    }

    @Override
    public synchronized Optional<Reason> problem() {
        long now = nanos.getAsLong();
        CompletableFuture<Optional<Reason>> run = newest;
        if (run != null && !run.isDone()) {
            return now - started < HANG_TIMEOUT.toNanos()
                    ? last
                    : failure("the check did not finish within " + HANG_TIMEOUT.toSeconds() + " s");
        }
        if (run != null) {
            last = run.join();
            if (now - started < interval.toNanos()) {
                return last;
            }
        }
        started = now;
        run = CompletableFuture.supplyAsync(check, threads)
                .thenApply(this::problemOf)
                .exceptionally(this::thrown);
        newest = run;
        return run.copy()
                .completeOnTimeout(last, WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Treats every status except OK as a problem. */
    private Optional<Reason> problemOf(Result result) {
        if (result.isOk()) {
            return Optional.empty();
        }
        return failure(StreamSupport.stream(result.spliterator(), false)
                .filter(entry -> entry.getStatus() != Result.Status.OK)
                .map(ResultLog.Entry::getMessage)
                .collect(Collectors.joining("; ")));
    }

    private Optional<Reason> thrown(Throwable wrapped) {
        LOG.debug("The check {} threw an exception and counts as failed", name, wrapped);
        return failure(String.valueOf(wrapped.getCause()));
    }

    private Optional<Reason> failure(String reason) {
        return Optional.of(new Reason(name + ": " + reason, "See the plug-in that provides the check " + name));
    }
}
