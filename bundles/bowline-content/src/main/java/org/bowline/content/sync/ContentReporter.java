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
import org.bowline.content.catalog.WantedContent;

/**
 * Says in presence what content this host has and how much space is free. A change of state is said at once. Progress
 * is said once a second, and less often in a large group, since every host receives the progress of all others. For one
 * thread, except {@link #changed}.
 */
final class ContentReporter {
    private static final long SHORTEST_PAUSE = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_PER_HOST = Duration.ofMillis(30).toNanos();

    /** Presence takes up to 1.3 s more, and every change has to be on all hosts within 5 s. */
    private static final long LONGEST_PAUSE = Duration.ofSeconds(3).toNanos();

    /** A fetch that moves again after a failure tells nobody, so its state is checked this often. */
    private static final Duration BUSY = Duration.ofMillis(500);

    private static final Duration IDLE = Duration.ofSeconds(10);

    private final Presence presence;
    private final Function<CatalogItem, HostContentStatus> statuses;
    private final LongSupplier free;
    private final LongSupplier nanos;
    private volatile boolean changed = true;
    private List<?> saidStates = List.of();
    private long saidAt;
    private long dueAt;

    /** @param free bytes that the store can still take */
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

    /** The catalog or the state of an item on this host may have changed. */
    void changed() {
        changed = true;
    }

    /** Reports if that is due, and answers the time until it has to be called again. */
    Duration report(WantedContent wanted) {
        long now = nanos.getAsLong();
        if (changed || now - dueAt >= 0) {
            changed = false;
            dueAt = now + reportNow(wanted, now).toNanos();
        }
        return Duration.ofNanos(dueAt - now);
    }

    private Duration reportNow(WantedContent wanted, long now) {
        ContentReport report = OwnContentReport.of(wanted, statuses);
        List<?> states = states(report);
        long hosts = wanted.view().members().size();
        long pause = Math.min(LONGEST_PAUSE, Math.max(SHORTEST_PAUSE, hosts * PAUSE_PER_HOST));
        boolean otherStates = !states.equals(saidStates);
        if (!otherStates && now - saidAt < pause) {
            return ReconcileLoop.sooner(BUSY, Duration.ofNanos(saidAt + pause - now));
        }
        BiConsumer<String, byte[]> say = otherStates ? presence::say : presence::sayProgress;
        say.accept(ContentReport.KEY, Json.bytes(report));
        say.accept(HostContentReports.FREE, Long.toString(freeSpace(wanted)).getBytes(StandardCharsets.US_ASCII));
        saidStates = states;
        saidAt = now;
        return report.state() == HostContentStatus.State.SYNCED ? IDLE : BUSY;
    }

    /** All of a report that says which item has which state. */
    private static List<?> states(ContentReport report) {
        Map<String, HostContentStatus.State> named = report.missing().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().state()));
        return List.of(report.state(), report.revision(), report.upTo(), report.others(), named);
    }

    /** Rounded down: others only need it to tell what will not fit. */
    private long freeSpace(WantedContent wanted) {
        long missing = wanted.entries().values().stream()
                .map(entry -> statuses.apply(entry.value()))
                .filter(status -> status.state() == HostContentStatus.State.SYNCING)
                .mapToLong(HostContentStatus::bytesLeft) // content that does not fit will take no space
                .sum();
        long left = Math.max(0, free.getAsLong() - missing);
        long step = Math.max(1, Long.highestOneBit(left) >> 4);
        return left / step * step;
    }
}
