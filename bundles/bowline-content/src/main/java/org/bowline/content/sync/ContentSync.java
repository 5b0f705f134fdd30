package org.bowline.content.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Group;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.base.thread.ThreadPools;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.wire.TransferRateLimit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this host's content in sync with the group's catalog, and reports its progress. Owns the thread
 * {@code bowline-content-sync}, which schedules the work, and the {@code bowline-content-fetch} threads, which perform
 * the network I/O.
 */
@Component(immediate = true, service = ContentSync.class)
public final class ContentSync {
    private static final Logger LOG = LoggerFactory.getLogger(ContentSync.class);
    private static final Duration BUSY = Duration.ofMillis(500); // while a fetch is running or awaiting a retry
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration MIN_COMPARE_INTERVAL = Duration.ofSeconds(1); // unless there was a local change
    private static final Duration MIN_CALLBACK_INTERVAL = Duration.ofMillis(50);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final DiskContentStore store;
    private final ContentSlice contentSlice;
    private final Group group;
    private final Presence presence;
    private final HeldContentReconciler reconciler;
    private final FetchQueue fetches;
    private final UploadPrefetcher prefetcher;
    private final HostContentReports reports;
    private final ContentReporter reporter;
    private final ChangeListeners listeners = new ChangeListeners();
    private final ChangeListeners itemListeners = new ChangeListeners();
    private final ReconcileLoop loop = new ReconcileLoop("bowline-content-sync", this::round);
    private final ExecutorService threads = ThreadPools.direct("bowline-content-fetch", Integer.MAX_VALUE);
    private List<Subscription> watches = List.of();

    private volatile boolean changed = true; // since the listeners were last called
    private volatile boolean stale = true; // whether the group or the store changed since the last comparison
    // Used only by the loop's thread.
    private boolean itemsChanged = true; // since the item listeners were last called
    private Set<Digest> held = Set.of();
    private long comparedAt; // monotonic time
    private long notifiedAt = System.nanoTime() - MIN_CALLBACK_INTERVAL.toNanos();

    @Activate
    public ContentSync(
            @Reference DiskContentStore store,
            @Reference ContentSlice contentSlice,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Audit audit,
            @Reference TransferRateLimit rate) {
        this.store = store;
        this.contentSlice = contentSlice;
        this.group = group;
        this.presence = presence;
        reconciler = new HeldContentReconciler(store, contentSlice);
        reports = new HostContentReports(presence, contentSlice);
        ContentSources sources = new ContentSources(group, peers, reports, audit, rate);
        prefetcher = new UploadPrefetcher(store, sources, threads);
        fetches = new FetchQueue(store, sources, prefetcher, threads, this::wake);
        store.uploadIndex().onChange(loop::wake);
        reporter =
                new ContentReporter(presence, this::status, () -> store.space().free(), System::nanoTime);
    }

    /** Public so that tests can start whole hosts. */
    @Activate
    public void start() {
        watches = List.of(group.watch(this::wake), presence.watch(this::onPresenceChange));
        loop.start();
    }

    /**
     * Stops syncing. Partially fetched content stays on disk. Threads are not interrupted, because that would close
     * their files.
     */
    @Deactivate
    public void stop() throws InterruptedException {
        watches.forEach(Subscription::close);
        loop.close();
        prefetcher.stop();
        fetches.stop();
        threads.shutdown();
        if (!threads.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            threads.shutdownNow();
        }
    }

    private void wake() {
        stale = true;
        reporter.changed();
        onPresenceChange();
    }

    /** Reports from other hosts affect fetches and listeners, but not this host's own report. */
    private void onPresenceChange() {
        changed = true;
        loop.wake();
    }

    private Duration round() {
        boolean reconciled = reconcile();
        DesiredContent desired = contentSlice.desired();
        Duration untilReport = IDLE;
        if (desired.view().hasState()) { // otherwise running fetches continue, and there is nothing new to report
            prefetcher.run(desired.view());
            fetches.run(desired);
            untilReport = reporter.report(desired);
        }
        notifyListeners();
        if (changed) {
            return MIN_CALLBACK_INTERVAL;
        }
        boolean idle = reconciled && prefetcher.isIdle() && fetches.isIdle() && !fetches.isWaiting();
        return ReconcileLoop.min(untilReport, idle ? IDLE : BUSY);
    }

    /** Reconciles the local content, and returns false if this must be retried. A failure does not block fetches. */
    private boolean reconcile() {
        if (!stale && !reconciler.hasAlarm() && System.nanoTime() - comparedAt < MIN_COMPARE_INTERVAL.toNanos()) {
            return true;
        }
        itemsChanged |= stale;
        stale = false;
        comparedAt = System.nanoTime();
        boolean compared = compare();
        Set<Digest> before = held;
        held = store.digests();
        itemsChanged |= !held.equals(before); // for example after corruption, or a re-upload of a catalog item
        return compared;
    }

    /** Returns an item that this host has kept from a group that it left, even before it is listed again. */
    public Optional<CatalogItem> keptItem(Digest digest) {
        return reconciler.keptItem(digest);
    }

    /**
     * Reconciles the content on this disk with the group's catalog. Blocks on disk I/O. Returns false on failure, in
     * which case the next round retries.
     */
    public boolean compare() {
        try {
            reconciler.run();
            return true;
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Cannot reconcile the local content with the site's catalog; retrying", e);
            stale = true;
            return false;
        }
    }

    private void notifyListeners() {
        long now = System.nanoTime();
        if (itemsChanged || !fetches.isIdle()) { // running fetches change their progress continuously
            changed = true;
        }
        if (changed && now - notifiedAt >= MIN_CALLBACK_INTERVAL.toNanos()) {
            changed = false;
            notifiedAt = now;
            listeners.notifyListeners();
            if (itemsChanged) {
                itemsChanged = false;
                itemListeners.notifyListeners();
            }
        }
    }

    /** See {@link org.bowline.api.content.Catalog#retryNow}. */
    public void retryNow() {
        store.quarantine().release();
        fetches.retryNow();
        wake();
    }

    /** Registers a callback that runs after any change, at most 20 times per second. */
    public Subscription watch(Runnable callback) {
        return listeners.watch(callback);
    }

    /** Like {@link #watch}, but only for changes to the group or to this host's store. */
    public Subscription watchItems(Runnable callback) {
        return itemListeners.watch(callback);
    }

    /** Returns the content reports of the group's hosts. */
    public HostContentReports reports() {
        return reports;
    }

    /** Returns the status of a catalog item on this host. */
    public HostContentStatus status(CatalogItem item) {
        if (store.quarantine().contains(item.digest())) {
            String reason = item.name() + " is quarantined, because parsing it crashed the agent";
            return new HostContentStatus(
                    HostContentStatus.State.NOT_SYNCED, 0, 0, "", 0, reason, Refusal.CONTENT_QUARANTINED.fix());
        }
        return fetches.status(item);
    }
}
