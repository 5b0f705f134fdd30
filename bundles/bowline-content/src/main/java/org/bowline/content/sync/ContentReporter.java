package org.bowline.content.sync;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.content.catalog.DesiredContent;

/**
 * Publishes this host's content status and free space through presence. State changes are published immediately.
 * Progress is published once a second, or less often in a large group, because every host receives the progress of all
 * others. Only {@link #changed} is thread-safe.
 */
final class ContentReporter {
    private static final long MIN_INTERVAL = Duration.ofSeconds(1).toNanos();
    private static final long INTERVAL_PER_HOST = Duration.ofMillis(30).toNanos();

    /** Limited because every change must reach all hosts within 5 s, and presence adds up to 1.3 s of delay. */
    private static final long MAX_INTERVAL = Duration.ofSeconds(3).toNanos();

    /**
     * The polling interval while syncing. Polling is needed because a fetch sends no notification when it recovers from
     * a failure.
     */
    private static final Duration BUSY = Duration.ofMillis(500);

    private static final Duration IDLE = Duration.ofSeconds(10);

    private final Presence presence;
    private final Function<CatalogItem, HostContentStatus> statuses;
    private final LongSupplier free;
    private final LongSupplier nanos;
    private volatile boolean changed = true;
    private List<?> publishedStates = List.of();
    private long publishedAt;
    private long dueAt;

    /** @param free supplies the free space of the store, in bytes */
    ContentReporter(
            Presence presence,
            Function<CatalogItem, HostContentStatus> statuses,
            LongSupplier free,
            LongSupplier nanos) {
        this.presence = presence;
        this.statuses = statuses;
        this.free = free;
        this.nanos = nanos;
    }

    /** Signals that the catalog or the local state of an item may have changed. */
    void changed() {
        changed = true;
    }

    /** Publishes a report if one is due, and returns the delay until the next call. */
    Duration report(DesiredContent desired) {
        long now = nanos.getAsLong();
        if (changed || now - dueAt >= 0) {
            changed = false;
            dueAt = now + reportNow(desired, now).toNanos();
        }
        return Duration.ofNanos(dueAt - now);
    }

    private Duration reportNow(DesiredContent desired, long now) {
        ContentReport report = OwnContentReport.of(desired, statuses);
        List<?> states = states(report);
        long hosts = desired.view().members().size();
        long interval = Math.min(MAX_INTERVAL, Math.max(MIN_INTERVAL, hosts * INTERVAL_PER_HOST));
        boolean statesChanged = !states.equals(publishedStates);
        if (!statesChanged && now - publishedAt < interval) {
            return ReconcileLoop.min(BUSY, Duration.ofNanos(publishedAt + interval - now));
        }
        BiConsumer<String, byte[]> publish = statesChanged ? presence::publish : presence::publishProgress;
        publish.accept(ContentReport.KEY, Json.bytes(report));
        publish.accept(
                HostContentReports.FREE, Long.toString(freeSpace(desired)).getBytes(StandardCharsets.US_ASCII));
        publishedStates = states;
        publishedAt = now;
        return report.state() == HostContentStatus.State.SYNCED ? IDLE : BUSY;
    }

    /** Returns the parts of a report that determine the state of each item, excluding progress. */
    private static List<?> states(ContentReport report) {
        Map<String, HostContentStatus.State> named = report.missing().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().state()));
        return List.of(report.state(), report.revision(), report.upTo(), report.others(), named);
    }

    /**
     * Returns the free space. The value is rounded down, because other hosts use it only to predict whether content
     * will fit.
     */
    private long freeSpace(DesiredContent desired) {
        long missing = desired.entries().values().stream()
                .map(entry -> statuses.apply(entry.value()))
                .filter(status -> status.state() == HostContentStatus.State.SYNCING)
                .mapToLong(HostContentStatus::bytesLeft) // content that does not fit will take no space
                .sum();
        long left = Math.max(0, free.getAsLong() - missing);
        long step = Math.max(1, Long.highestOneBit(left) >> 4);
        return left / step * step;
    }
}
