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
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Felix health check as one of Bowline's. Those may be slow, so it runs on another thread, and a caller waits only
 * briefly before it gets the last result. Safe for use by any thread.
 */
final class FelixCheck implements HealthCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FelixCheck.class);
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration HANGS = Duration.ofSeconds(30);

    private final Supplier<Result> check;
    private final String name;
    private final List<String> tags;
    private final Duration interval;
    private final Executor threads;
    private final LongSupplier nanos;

    // Guarded by this.
    private @Nullable CompletableFuture<Optional<Complaint>> newest;
    private long started; // nano time
    private Optional<Complaint> last = Optional.empty();

    /** @param properties of its service */
    FelixCheck(Supplier<Result> check, Map<String, ?> properties, Executor threads, LongSupplier nanos) {
        this.check = check;
        this.threads = threads;
        this.nanos = nanos;
        name = Stream.of("hc.name", "component.name", "service.id")
                .flatMap(key -> texts(properties.get(key)))
                .findFirst()
                .orElse("unnamed");
        tags = texts(properties.get("hc.tags")).toList();
        interval = Duration.ofMillis(Math.max(
                1000 * number(properties.get("hc.async.intervalInSec")),
                number(properties.get("hc.resultCacheTtlInMs"))));
    }

    /** A property of a service may be one value, an array or a collection. */
    private static Stream<String> texts(@Nullable Object property) {
        Stream<?> values = property instanceof Object[] array
                ? Stream.of(array)
                : property instanceof Collection<?> all ? all.stream() : Stream.ofNullable(property);
        return values.map(String::valueOf).filter(text -> !text.isBlank());
    }

    private static long number(@Nullable Object property) {
        return texts(property)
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
    public synchronized Optional<Complaint> complaint() {
        long now = nanos.getAsLong();
        CompletableFuture<Optional<Complaint>> run = newest;
        if (run != null && !run.isDone()) {
            return now - started < HANGS.toNanos() ? last : failure("it has not ended in " + HANGS.toSeconds() + " s");
        }
        if (run != null) {
            last = run.join();
            if (now - started < interval.toNanos()) {
                return last;
            }
        }
        started = now;
        run = CompletableFuture.supplyAsync(check, threads)
                .thenApply(this::complaintOf)
                .exceptionally(this::thrown);
        newest = run;
        return run.copy()
                .completeOnTimeout(last, WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Every status but OK needs a person. */
    private Optional<Complaint> complaintOf(Result result) {
        if (result.isOk()) {
            return Optional.empty();
        }
        return failure(StreamSupport.stream(result.spliterator(), false)
                .filter(entry -> entry.getStatus() != Result.Status.OK)
                .map(ResultLog.Entry::getMessage)
                .collect(Collectors.joining("; ")));
    }

    private Optional<Complaint> thrown(Throwable wrapped) {
        LOG.debug("The check {} failed and counts as a complaint", name, wrapped);
        return failure(String.valueOf(wrapped.getCause()));
    }

    private Optional<Complaint> failure(String why) {
        return Optional.of(new Complaint(name + ": " + why, "Look at the plug-in that has the check " + name));
    }
}
