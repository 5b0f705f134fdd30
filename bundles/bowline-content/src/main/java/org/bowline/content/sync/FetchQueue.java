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
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.sync.BulkScheduler.Urgency;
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
    private static final int MAX_TINY = 2; // besides these; one uses the link while the other waits for the disk
    private static final int MAX_ITEMS = ChunkFetcher.MAX_ASKED; // of one fetch; a channel holds so many questions
    private static final long BULK = 16L << 20; // bytes; less takes seconds

    private final DiskContentStore store;
    private final ContentSources sources;
    private final UploadPrefetcher prefetcher;
    private final ExecutorService threads;
    private final Runnable changed;
    private final Map<Digest, ItemFetch> running = new ConcurrentHashMap<>();
    private final Map<Digest, FetchFailure> failures = new ConcurrentHashMap<>();

    // The tiny contents that were due at the last run and are not started yet, in order; guarded by this.
    private final Deque<CatalogItem> tiny = new ArrayDeque<>();
    private int tinyFetches; // that are running; guarded by this
    private @Nullable WantedContent queued; // what that run was given; guarded by this

    /** @param changed called after each fetch that no tiny one follows, whether it succeeded or not */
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
     * Starts to fetch what is missing, and stops what nobody wants any more. Tiny contents are fetched many at once,
     * and these fetches follow each other without another run: there may be thousands, and a run looks at all.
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
        missing.sort(order(Map.copyOf(failures), wanted.view().voters()));
        Set<Digest> found = found(missing);
        tiny.clear();
        for (Entry<CatalogItem> entry : missing) {
            CatalogItem item = entry.value();
            if (running.containsKey(item.digest()) || !isDue(item.digest(), found)) {
                continue;
            }
            if (isTiny(item)) {
                tiny.add(item);
            } else if (countLarger() < (isBulk(item, wanted) ? MAX_RUNNING : MAX_RUNNING + 1)) {
                start(wanted, List.of(item));
            }
        }
        for (; !tiny.isEmpty() && tinyFetches < MAX_TINY; tinyFetches++) {
            start(wanted, nextTiny());
        }
        queued = wanted;
        sources.closeIdle(running.isEmpty()); // also while something waits for a host that may never return
    }

    private boolean isDue(Digest digest, Set<Digest> found) {
        FetchFailure failure = failures.get(digest);
        return failure == null || failure.isDue(() -> free(digest), found.contains(digest));
    }

    private static boolean isTiny(CatalogItem item) {
        return item.size() < ChunkTransfer.TINY;
    }

    private static boolean isBulk(CatalogItem item, WantedContent wanted) {
        return item.size() >= BULK && Urgency.of(item, wanted.view().voters()) != Urgency.CODE;
    }

    /** How many fetches run that are not tiny. */
    private long countLarger() {
        return running.values().stream().filter(one -> !isTiny(one.item())).count();
    }

    /** Takes the items of the next fetch from the queue. Together they are still tiny. */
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

    /** A fetch ends when all hosts were asked for what is hard to find, so new items do not go with failed ones. */
    private boolean belongTogether(CatalogItem one, CatalogItem other) {
        return one.addedOn().equals(other.addedOn())
                && failures.containsKey(one.digest()) == failures.containsKey(other.digest());
    }

    /** Ends a fetch; answers whether the next tiny one has taken its place. */
    private synchronized boolean replace(List<ItemFetch> ended) {
        ended.forEach(one -> running.remove(one.item().digest()));
        if (!isTiny(ended.get(0).item())) {
            return false;
        }
        WantedContent wanted = queued;
        if (wanted == null || tiny.isEmpty()) {
            tinyFetches--;
            return false;
        }
        start(wanted, nextTiny());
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

    /**
     * First what has not failed yet, by urgency and size, then what has waited longest. Otherwise content that nobody
     * has any more could keep all else from being fetched.
     *
     * @param failed must not change while the order is in use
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

    private void start(WantedContent wanted, List<CatalogItem> items) {
        List<ItemFetch> started = items.stream()
                .map(item -> new ItemFetch(item, store, () -> promisedToOthers(item.digest())))
                .toList();
        started.forEach(one -> running.put(one.item().digest(), one));
        threads.execute(() -> attempt(new ContentFetch(wanted, started, store, sources, prefetcher, threads), started));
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
                store.sweepSoon(); // retired meanwhile, and the last sweep spared what was fetched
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
        return running.values().stream()
                .filter(one -> !one.item().digest().equals(digest))
                .mapToLong(ItemFetch::promised)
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
