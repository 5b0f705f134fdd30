package org.bowline.content.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.bowline.api.ChangeListeners;
import org.bowline.api.Refusal;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Group;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.wire.TransferRateLimit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this host's content equal to what the group wants, and reports how far it is. Owns the thread
 * {@code bowline-content-sync}, which decides, and the threads {@code bowline-content-fetch}, which wait for other
 * hosts.
 */
@Component(immediate = true, service = ContentSync.class)
public final class ContentSync {
    private static final Logger LOG = LoggerFactory.getLogger(ContentSync.class);
    private static final Duration BUSY = Duration.ofMillis(500); // while something is fetched or is to be tried again
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration BETWEEN_COMPARES = Duration.ofSeconds(1); // unless something changed here
    private static final Duration BETWEEN_CALLBACKS = Duration.ofMillis(50);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final DiskContentStore store;
    private final ContentSlice listing;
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
    private final ExecutorService threads = Executors.newCachedThreadPool(new NamedThreads("bowline-content-fetch"));
    private List<Subscription> watches = List.of();

    private volatile boolean changed = true; // since the listeners were called last
    private volatile boolean stale = true; // whether the group or the store changed since they were compared
    // Used only by the loop's thread.
    private boolean itemsChanged = true; // since their listeners were called last
    private Set<Digest> held = Set.of();
    private long comparedAt; // nano time
    private long calledBack = System.nanoTime() - BETWEEN_CALLBACKS.toNanos();

    @Activate
    public ContentSync(
            @Reference DiskContentStore store,
            @Reference ContentSlice listing,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Audit audit,
            @Reference TransferRateLimit rate) {
        this.store = store;
        this.listing = listing;
        this.group = group;
        this.presence = presence;
        reconciler = new HeldContentReconciler(store, listing);
        reports = new HostContentReports(presence, listing);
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
        watches = List.of(group.watch(this::wake), presence.watch(this::heard));
        loop.start();
    }

    /** What was fetched so far stays on disk. Nothing is interrupted, because that would close files. */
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
        heard();
    }

    /** What other hosts say matters for fetches and pages, but not for this host's report. */
    private void heard() {
        changed = true;
        loop.wake();
    }

    private Duration round() {
        boolean reconciled = reconcile();
        WantedContent wanted = listing.wanted();
        Duration untilReport = IDLE;
        if (wanted.view().known()) { // if not, running fetches go on, and there is nothing new to report
            prefetcher.run(wanted.view());
            fetches.run(wanted);
            untilReport = reporter.report(wanted);
        }
        callBack();
        if (changed) {
            return BETWEEN_CALLBACKS;
        }
        boolean idle = reconciled && prefetcher.isIdle() && fetches.isIdle() && !fetches.isWaiting();
        return ReconcileLoop.sooner(untilReport, idle ? IDLE : BUSY);
    }

    /** Answers false if it has to be tried again; that keeps nothing from being fetched. */
    private boolean reconcile() {
        if (!stale && !reconciler.hasAlarm() && System.nanoTime() - comparedAt < BETWEEN_COMPARES.toNanos()) {
            return true;
        }
        itemsChanged |= stale;
        stale = false;
        comparedAt = System.nanoTime();
        boolean compared = compare();
        Set<Digest> before = held;
        held = store.held();
        itemsChanged |= !held.equals(before); // as after damage, or an upload of what is listed already
        return compared;
    }

    /**
     * Compares the content on this disk with the group's; waits for the disk. If that fails, it answers false, and the
     * next round tries again.
     */
    public boolean compare() {
        try {
            reconciler.run();
            return true;
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("The content on this disk could not be compared with the group's; trying again", e);
            stale = true;
            return false;
        }
    }

    private void callBack() {
        long now = System.nanoTime();
        if (itemsChanged || !fetches.isIdle()) { // these make progress
            changed = true;
        }
        if (changed && now - calledBack >= BETWEEN_CALLBACKS.toNanos()) {
            changed = false;
            calledBack = now;
            listeners.wake();
            if (itemsChanged) {
                itemsChanged = false;
                itemListeners.wake();
            }
        }
    }

    /** See {@link org.bowline.api.content.Catalog#retryNow}. */
    public void retryNow() {
        store.quarantine().release();
        fetches.retryNow();
        wake();
    }

    /** Calls back after something changed, at most 20 times a second. */
    public Subscription watch(Runnable callback) {
        return listeners.watch(callback);
    }

    /** As {@link #watch}, but only after the group or this host's store changed. */
    public Subscription watchItems(Runnable callback) {
        return itemListeners.watch(callback);
    }

    /** What the hosts of the group report about their content. */
    public HostContentReports reports() {
        return reports;
    }

    /** The state of a listed item on this host. */
    public HostContentStatus status(CatalogItem item) {
        if (store.quarantine().contains(item.digest())) {
            String reason = item.name() + " is quarantined, because parsing it crashed the agent";
            return new HostContentStatus(
                    HostContentStatus.State.NOT_SYNCED, 0, 0, "", 0, reason, Refusal.CONTENT_QUARANTINED.fix());
        }
        return fetches.status(item);
    }
}
