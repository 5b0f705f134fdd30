package org.bowline.content.sync;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Entry;
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which of the missing contents are fetched now, and when a failed fetch is tried again. {@link #run} belongs
 * to one thread; the rest is safe for use by any thread.
 */
final class FetchQueue {
    private static final Logger LOG = LoggerFactory.getLogger(FetchQueue.class);
    private static final int MAX_RUNNING = 2; // and one more that is not bulk
    private static final int MAX_TINY = 4; // besides these; each takes one channel
    private static final long TINY = 1L << 20; // bytes; less waits for round trips and the disk, not for the link
    private static final long BULK = 16L << 20; // bytes; less takes seconds

    private final DiskContentStore store;
    private final ContentSources sources;
    private final ExecutorService threads;
    private final Runnable changed;
    private final Map<Digest, ContentFetch> running = new ConcurrentHashMap<>();
    private final Map<Digest, FetchFailure> failures = new ConcurrentHashMap<>();

    // The tiny contents that were due at the last run and are not started yet, in order; guarded by this.
    private final Deque<CatalogItem> tiny = new ArrayDeque<>();
    private @Nullable WantedContent queued; // what that run was given; guarded by this

    /** @param changed called after each fetch that no tiny one follows, whether it succeeded or not */
    FetchQueue(DiskContentStore store, ContentSources sources, ExecutorService threads, Runnable changed) {
        this.store = store;
        this.sources = sources;
        this.threads = threads;
        this.changed = changed;
    }

    /**
     * Starts to fetch what is missing, and stops what nobody wants any more. Tiny contents follow each other without
     * another run: there may be thousands, and a run looks at all.
     */
    synchronized void run(WantedContent wanted) {
        running.forEach((digest, fetch) -> {
            fetch.progress().measure();
            if (!wanted.entries().containsKey(digest)) {
                fetch.stop();
            }
        });
        failures.keySet().retainAll(wanted.entries().keySet());
        List<Entry<CatalogItem>> missing = new ArrayList<>(wanted.entries().values());
        missing.removeIf(entry -> store.refs().get(entry.value().digest()).isPresent());
        missing.sort(order(Map.copyOf(failures)));
        Set<Digest> found = found(missing);
        tiny.clear();
        for (Entry<CatalogItem> entry : missing) {
            CatalogItem item = entry.value();
            if (running.containsKey(item.digest()) || !isDue(item.digest(), found)) {
                continue;
            }
            if (isTiny(item)) {
                tiny.add(item);
            } else if (count(false) < (priority(item) == Priority.BULK ? MAX_RUNNING : MAX_RUNNING + 1)) {
                start(wanted, item);
            }
        }
        while (!tiny.isEmpty() && count(true) < MAX_TINY) {
            start(wanted, tiny.remove());
        }
        queued = wanted;
        sources.closeIdle(running.isEmpty()); // also while something waits for a host that may never return
    }

    private boolean isDue(Digest digest, Set<Digest> found) {
        FetchFailure failure = failures.get(digest);
        return failure == null || failure.isDue(() -> free(digest), found.contains(digest));
    }

    private static boolean isTiny(CatalogItem item) {
        return item.size() < TINY;
    }

    /** How many tiny fetches run, or how many others. */
    private long count(boolean tinyOnes) {
        return running.values().stream()
                .filter(fetch -> isTiny(fetch.item()) == tinyOnes)
                .count();
    }

    /** Ends a fetch; answers whether the next tiny one has taken its place. */
    private synchronized boolean replace(CatalogItem ended) {
        running.remove(ended.digest());
        WantedContent wanted = queued;
        if (wanted == null || !isTiny(ended) || tiny.isEmpty()) {
            return false;
        }
        start(wanted, tiny.remove());
        return true;
    }

    /** What nobody had at the last attempt, and a reachable host has now. */
    private Set<Digest> found(List<Entry<CatalogItem>> missing) {
        List<Entry<CatalogItem>> searched = new ArrayList<>(missing);
        searched.removeIf(entry -> {
            FetchFailure failure = failures.get(entry.value().digest());
            return failure == null || !failure.isSearched();
        });
        return searched.isEmpty() ? Set.of() : sources.held(searched);
    }

    /** A rollout or a cluster waits for code, so that comes first. */
    private enum Priority {
        CODE,
        SMALL,
        BULK
    }

    private static Priority priority(CatalogItem item) {
        if (ContentFetch.isCode(item)) {
            return Priority.CODE;
        }
        return item.size() < BULK ? Priority.SMALL : Priority.BULK;
    }

    /**
     * First what has not failed yet, by priority and size, then what has waited longest. Otherwise content that nobody
     * has any more could keep all else from being fetched.
     *
     * @param failed must not change while the order is in use
     */
    static Comparator<Entry<CatalogItem>> order(Map<Digest, FetchFailure> failed) {
        long now = System.nanoTime();
        return Comparator.comparingLong((Entry<CatalogItem> entry) -> {
                    FetchFailure failure = failed.get(entry.value().digest());
                    return failure == null ? Long.MIN_VALUE : failure.retryAt() - now;
                })
                .thenComparing(entry -> priority(entry.value()))
                .thenComparingLong(
                        entry -> isTiny(entry.value()) ? 0 : entry.value().size())
                .thenComparingLong(Entry::revision);
    }

    private void start(WantedContent wanted, CatalogItem item) {
        ContentFetch fetch =
                new ContentFetch(wanted, item, store, sources, threads, () -> promisedToOthers(item.digest()));
        running.put(item.digest(), fetch);
        threads.execute(() -> attempt(fetch, item));
    }

    private void attempt(ContentFetch fetch, CatalogItem item) {
        try {
            fetch.run();
            failures.remove(item.digest());
        } catch (IOException | RuntimeException e) {
            LOG.debug("Fetching {} failed", item.digest(), e);
            failed(fetch, item, e);
        } finally {
            boolean replaced = replace(item);
            if (fetch.isRegistered()
                    && store.fetches().get(item.digest()).isEmpty()
                    && store.refs().get(item.digest()).isEmpty()) {
                store.sweepSoon(); // retired meanwhile, and the last sweep spared what was fetched
            }
            if (!replaced) {
                changed.run();
            }
        }
    }

    private void failed(ContentFetch fetch, CatalogItem item, Exception cause) {
        FetchFailure failure = FetchFailure.of(cause, fetch.progress(), fetch.needed(), failures.get(item.digest()));
        if (cause instanceof ContentFetch.NoSourceException && sources.areBusy(item)) {
            failure = failure.with(fetch.progress().status()); // it only waits for its turn
        } else if (failure.attempts() == 1) {
            String reason = failure.status(() -> free(item.digest())).reason();
            LOG.info("{} is Not Synced: {}", item.name(), reason);
        }
        failures.put(item.digest(), failure);
    }

    /** Free bytes that are not promised to other fetches. */
    private long free(Digest digest) {
        return Math.max(0, store.space().free() - promisedToOthers(digest));
    }

    private long promisedToOthers(Digest digest) {
        return running.entrySet().stream()
                .filter(other -> !other.getKey().equals(digest))
                .mapToLong(other -> other.getValue().promised())
                .sum();
    }

    /** Tries at once what waits for another attempt. */
    void retryNow() {
        sources.avoidNobody();
        failures.clear();
    }

    boolean isIdle() {
        return running.isEmpty();
    }

    /** Whether something waits for another attempt. */
    boolean isWaiting() {
        return !failures.isEmpty();
    }

    /** The state of a listed item on this host. */
    HostContentStatus status(CatalogItem item) {
        if (store.refs().get(item.digest()).isPresent()) {
            return HostContentStatus.SYNCED;
        }
        FetchFailure failure = failures.get(item.digest());
        ContentFetch fetch = running.get(item.digest());
        if (failure != null && (fetch == null || !fetch.progress().isMoving())) {
            return failure.status(() -> free(item.digest()));
        }
        return fetch == null
                ? HostContentStatus.notStarted(item.size())
                : fetch.progress().status();
    }

    synchronized void stop() {
        tiny.clear();
        running.values().forEach(ContentFetch::stop);
        sources.closeAll();
    }
}
