package org.bowline.content.sync;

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
import org.bowline.api.identity.HostId;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.sync.BulkScheduler.Urgency;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which missing items to fetch now, and when to retry a failed fetch. {@link #run} must be called from a single
 * thread; all other methods are thread-safe.
 */
final class FetchQueue {
    private static final Logger LOG = LoggerFactory.getLogger(FetchQueue.class);
    private static final int MAX_RUNNING = 2; // plus one extra slot for non-bulk content
    private static final int MAX_TINY = 2; // additional slots; one uses the network while the other waits for the disk
    private static final int MAX_ITEMS = ChunkFetcher.MAX_REQUESTS; // per fetch; limited by a channel's pipeline depth
    private static final long BULK = 16L << 20; // bytes; smaller items take only seconds

    private final DiskContentStore store;
    private final ContentSources sources;
    private final UploadPrefetcher prefetcher;
    private final ExecutorService threads;
    private final Runnable changed;
    private final Map<Digest, ItemFetch> running = new ConcurrentHashMap<>();
    private final Map<Digest, FetchFailure> failures = new ConcurrentHashMap<>();

    // The tiny items that were due at the last run and have not started yet, in order; guarded by this.
    private final Deque<CatalogItem> tiny = new ArrayDeque<>();
    private int tinyFetches; // number of running tiny fetches; guarded by this
    private @Nullable DesiredContent queued; // the argument of the last run; guarded by this

    /** @param changed called after each successful or failed fetch, unless the next tiny fetch starts at once */
    FetchQueue(
            DiskContentStore store,
            ContentSources sources,
            UploadPrefetcher prefetcher,
            ExecutorService threads,
            Runnable changed) {
        this.store = store;
        this.sources = sources;
        this.prefetcher = prefetcher;
        this.threads = threads;
        this.changed = changed;
    }

    /**
     * Starts fetching missing items, and cancels fetches that are no longer needed. Because each call scans every item
     * and there may be thousands of tiny ones, batches of tiny items follow one another without further calls to this
     * method.
     */
    synchronized void run(DesiredContent desired) {
        running.forEach((digest, fetch) -> {
            fetch.progress().measure();
            if (!desired.entries().containsKey(digest)) {
                fetch.stop();
            }
        });
        failures.keySet().retainAll(desired.entries().keySet());
        List<Entry<CatalogItem>> missing = new ArrayList<>(desired.entries().values());
        missing.removeIf(entry -> store.refs().get(entry.value().digest()).isPresent());
        missing.sort(order(Map.copyOf(failures), desired.view().voters()));
        Set<Digest> found = found(missing);
        tiny.clear();
        for (Entry<CatalogItem> entry : missing) {
            CatalogItem item = entry.value();
            if (running.containsKey(item.digest()) || !isDue(item.digest(), found)) {
                continue;
            }
            if (isTiny(item)) {
                tiny.add(item);
            } else if (countLarger() < (isBulk(item, desired) ? MAX_RUNNING : MAX_RUNNING + 1)) {
                start(desired, List.of(item));
            }
        }
        for (; !tiny.isEmpty() && tinyFetches < MAX_TINY; tinyFetches++) {
            start(desired, nextTiny());
        }
        queued = desired;
        sources.closeIdle(running.isEmpty()); // even while an item waits for a host that may never return
    }

    private boolean isDue(Digest digest, Set<Digest> found) {
        FetchFailure failure = failures.get(digest);
        return failure == null || failure.isDue(() -> free(digest), found.contains(digest));
    }

    private static boolean isTiny(CatalogItem item) {
        return item.size() < ChunkTransfer.TINY;
    }

    private static boolean isBulk(CatalogItem item, DesiredContent desired) {
        return item.size() >= BULK && Urgency.of(item, desired.view().voters()) != Urgency.CODE;
    }

    /** Returns the number of running fetches that are not tiny. */
    private long countLarger() {
        return running.values().stream().filter(one -> !isTiny(one.item())).count();
    }

    /** Takes the next batch from the queue. Its total size does not exceed the limit for tiny transfers. */
    private List<CatalogItem> nextTiny() {
        CatalogItem first = tiny.remove();
        List<CatalogItem> items = new ArrayList<>(List.of(first));
        long bytes = first.size();
        while (!tiny.isEmpty() && items.size() < MAX_ITEMS) {
            bytes += tiny.element().size();
            if (bytes > ChunkTransfer.TINY || !belongTogether(first, tiny.element())) {
                break;
            }
            items.add(tiny.remove());
        }
        return items;
    }

    /**
     * Returns whether two items can share a batch. New items are not batched with failed ones, because a fetch of
     * unavailable items finishes only after every host has been tried.
     */
    private boolean belongTogether(CatalogItem one, CatalogItem other) {
        return one.addedOn().equals(other.addedOn())
                && failures.containsKey(one.digest()) == failures.containsKey(other.digest());
    }

    /** Ends a fetch, and returns whether the next tiny batch has taken its slot. */
    private synchronized boolean replace(List<ItemFetch> ended) {
        ended.forEach(one -> running.remove(one.item().digest()));
        if (!isTiny(ended.get(0).item())) {
            return false;
        }
        DesiredContent desired = queued;
        if (desired == null || tiny.isEmpty()) {
            tinyFetches--;
            return false;
        }
        start(desired, nextTiny());
        return true;
    }

    /** Returns the items that were unavailable at the last attempt but are now held by a reachable host. */
    private Set<Digest> found(List<Entry<CatalogItem>> missing) {
        List<Entry<CatalogItem>> searched = new ArrayList<>(missing);
        searched.removeIf(entry -> {
            FetchFailure failure = failures.get(entry.value().digest());
            return failure == null || !failure.isWaitingForHolder();
        });
        return searched.isEmpty() ? Set.of() : sources.held(searched);
    }

    /**
     * Returns the fetch order. Items that have not failed come first, sorted by urgency and size, followed by failed
     * items, sorted by retry time. This prevents unavailable items from starving the rest.
     *
     * @param failed must not change while the comparator is in use
     */
    static Comparator<Entry<CatalogItem>> order(Map<Digest, FetchFailure> failed, Set<HostId> voters) {
        long now = System.nanoTime();
        return Comparator.comparingLong((Entry<CatalogItem> entry) -> {
                    FetchFailure failure = failed.get(entry.value().digest());
                    return failure == null ? Long.MIN_VALUE : failure.retryAt() - now;
                })
                .thenComparing(entry -> Urgency.of(entry.value(), voters))
                .thenComparingLong(
                        entry -> isTiny(entry.value()) ? 0 : entry.value().size())
                .thenComparingLong(Entry::revision);
    }

    private void start(DesiredContent desired, List<CatalogItem> items) {
        List<ItemFetch> started = items.stream()
                .map(item -> new ItemFetch(item, store, () -> reservedForOthers(item.digest())))
                .toList();
        started.forEach(one -> running.put(one.item().digest(), one));
        threads.execute(
                () -> attempt(new ContentFetch(desired, started, store, sources, prefetcher, threads), started));
    }

    private void attempt(ContentFetch fetch, List<ItemFetch> items) {
        try {
            fetch.run();
            for (ItemFetch one : items) {
                one.failure()
                        .ifPresentOrElse(
                                cause -> failed(one, cause),
                                () -> failures.remove(one.item().digest()));
            }
        } finally {
            boolean replaced = replace(items);
            if (fetch.isRegistered()
                    && items.stream().anyMatch(one -> isForgotten(one.item().digest()))) {
                store.scheduleSweep(); // the item was retired during the fetch, so the last sweep kept its chunks
            }
            if (!replaced) {
                changed.run();
            }
        }
    }

    private boolean isForgotten(Digest digest) {
        return store.fetches().get(digest).isEmpty() && store.refs().get(digest).isEmpty();
    }

    private void failed(ItemFetch fetch, Exception cause) {
        CatalogItem item = fetch.item();
        LOG.debug("Fetching {} failed", item.digest(), cause);
        FetchFailure failure = FetchFailure.of(cause, fetch.progress(), fetch.needed(), failures.get(item.digest()));
        if (cause instanceof ContentFetch.NoSourceException && sources.hasBusyHolder(item)) {
            failure = failure.with(fetch.progress().status()); // not an error: it is waiting for a busy source
        } else if (failure.attempts() == 1) {
            String reason = failure.status(() -> free(item.digest())).reason();
            LOG.info("{} is Not Synced: {}", item.name(), reason);
        }
        failures.put(item.digest(), failure);
    }

    /** Returns the free bytes that are not reserved for other fetches. */
    private long free(Digest digest) {
        return Math.max(0, store.space().free() - reservedForOthers(digest));
    }

    private long reservedForOthers(Digest digest) {
        return running.values().stream()
                .filter(one -> !one.item().digest().equals(digest))
                .mapToLong(ItemFetch::reserved)
                .sum();
    }

    /** Retries all failed fetches immediately. */
    void retryNow() {
        sources.clearBackOff();
        failures.clear();
    }

    boolean isIdle() {
        return running.isEmpty();
    }

    /** Returns whether any fetch is waiting for a retry. */
    boolean isWaiting() {
        return !failures.isEmpty();
    }

    /** Returns the status of a catalog item on this host. */
    HostContentStatus status(CatalogItem item) {
        if (store.refs().get(item.digest()).isPresent()) {
            return HostContentStatus.SYNCED;
        }
        FetchFailure failure = failures.get(item.digest());
        ItemFetch fetch = running.get(item.digest());
        if (failure != null && (fetch == null || !fetch.progress().isMoving())) {
            return failure.status(() -> free(item.digest()));
        }
        return fetch == null
                ? HostContentStatus.notStarted(item.size())
                : fetch.progress().status();
    }

    synchronized void stop() {
        tiny.clear();
        running.values().forEach(ItemFetch::stop);
        sources.closeAll();
    }
}
