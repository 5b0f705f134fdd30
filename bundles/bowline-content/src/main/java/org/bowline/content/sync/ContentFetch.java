package org.bowline.content.sync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one content item or many tiny ones. It fetches the manifests, then the missing chunks, and finally writes the
 * references that mark the items as complete. The items share round trips and disk flushes. If one item fails, its
 * partial data stays on disk and the others continue. Not thread-safe.
 */
final class ContentFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ContentFetch.class);
    private static final int KEY = 12; // hex digits of the digest that identify the item in presence

    private final DesiredContent desired;
    private final DiskContentStore store;
    private final ContentSources sources;
    private final UploadPrefetcher prefetcher;
    private final ExecutorService threads;
    private final List<ItemFetch> all;
    private final CatalogItem last; // a host that reports this item as Synced probably has the others too

    private boolean registered;

    /** Thrown when all chunks are present, but the assembled content does not match its digest. */
    static final class WrongContentException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown when no reachable host has the missing data. */
    static final class NoSourceException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** A step that runs separately for each item. */
    private interface Step {
        void run(ItemFetch one) throws IOException;
    }

    /**
     * @param items at least one item; all must have been added on the same host
     * @param threads runs one task per channel
     */
    ContentFetch(
            DesiredContent desired,
            List<ItemFetch> items,
            DiskContentStore store,
            ContentSources sources,
            UploadPrefetcher prefetcher,
            ExecutorService threads) {
        this.desired = desired;
        this.all = items;
        this.last = items.get(items.size() - 1).item();
        this.store = store;
        this.sources = sources;
        this.prefetcher = prefetcher;
        this.threads = threads;
    }

    /** Returns whether this fetch has been registered with the store, which protects its data from deletion. */
    boolean isRegistered() {
        return registered;
    }

    /**
     * Fetches all items, blocking on network and disk I/O. Afterwards each item is either complete or has a
     * {@link ItemFetch#failure}; see {@link FetchFailure#of} for the kinds of failure.
     */
    void run() {
        long alarms = store.alarms();
        try {
            register();
            fetchManifests();
            fetchChunks();
            if (!desired.view().voters().contains(last.addedOn())) {
                forEach(active(), ItemFetch::verify); // content uploaded on a leader is already hashed
            }
            store.chunks().flush(); // another writer may have stored some of the chunks
            keep();
            if (store.alarms() != alarms) {
                store.alarm(); // the check for that alarm may have run before these items were complete
            }
        } catch (IOException | RuntimeException e) {
            active().forEach(one -> one.fail(e));
        }
    }

    /** Returns the items that have not failed. */
    private List<ItemFetch> active() {
        return all.stream().filter(one -> one.failure().isEmpty()).toList();
    }

    private boolean isStopped() {
        return active().stream().allMatch(ItemFetch::isStopped);
    }

    private void forEach(List<ItemFetch> items, Step step) throws IOException {
        for (ItemFetch one : items) {
            try {
                step.run(one);
            } catch (MalformedException e) {
                one.fail(e);
                CatalogItem item = one.item();
                LOG.warn("{}, added by {}, has no valid manifest", item.name(), item.addedOn());
                store.fetches().remove(item.digest()); // otherwise the garbage collector would read the manifest
                store.scheduleSweep();
            } catch (IOException e) {
                one.fail(e);
            }
        }
    }

    /** Registers the fetch so that the garbage collector keeps its data. Must run first. */
    private void register() throws IOException {
        Map<Digest, CatalogItem> unknown = new HashMap<>();
        for (ItemFetch one : active()) {
            if (!store.fetches().get(one.item().digest()).equals(Optional.of(one.item()))) {
                unknown.put(one.item().digest(), one.item());
            }
        }
        store.fetches().putAll(unknown);
        registered = true;
    }

    private void fetchManifests() throws IOException {
        List<CatalogItem> withoutManifest = new ArrayList<>();
        forEach(active(), one -> {
            Digest manifest = one.item().manifest();
            if (!store.manifests().hold(manifest) || !store.manifests().verify(manifest)) {
                withoutManifest.add(one.item());
            }
        });
        try (ManifestFetch manifests = new ManifestFetch(store.manifests(), withoutManifest)) {
            // Try leaders first: manifests are small, and a hostile follower could stall them for a long time.
            List<HostId> hosts = new ArrayList<>(sources.candidates(sources.holders(last), Set.of()));
            hosts.sort(Comparator.comparing(host -> !desired.view().voters().contains(host)));
            for (HostId host : hosts) {
                if (withoutManifest.isEmpty() || isStopped() || sources.send(host, manifests::request)) {
                    break;
                }
            }
            manifests.keep(this::register);
            List<CatalogItem> missing = manifests.missing();
            active().stream()
                    .filter(one -> missing.contains(one.item()))
                    .forEach(one -> one.fail(new NoSourceException()));
        }
    }

    private void fetchChunks() throws IOException {
        forEach(active(), ItemFetch::reserveSpace);
        List<ItemFetch> incomplete =
                active().stream().filter(one -> one.reserved() > 0).toList();
        if (!incomplete.isEmpty()) {
            transfer(incomplete);
            forEach(incomplete, ItemFetch::requireChunks);
        }
    }

    /** Tiny items that are transferred together show no progress until the transfer ends. */
    private void transfer(List<ItemFetch> items) throws IOException {
        long missing = items.stream().mapToLong(ItemFetch::reserved).sum();
        FetchProgress progress = items.size() == 1 ? items.get(0).progress() : new FetchProgress(missing);
        var job = new BulkScheduler.Job(
                BulkScheduler.Urgency.of(last, desired.view().voters()),
                last.size(),
                last.digest().hex().substring(0, KEY));
        var content = new ChunkTransfer.Content(job, missing, () -> sources.holders(last), progress, this::isStopped);
        if (prefetcher.finish(last, content)) {
            return;
        }
        try (ChunkQueue queue = new ChunkQueue(store, progress)) {
            for (ItemFetch one : items) {
                queue.add(store.manifests().open(one.item().manifest()).chunks());
            }
            queue.complete();
            new ChunkTransfer(content, queue, store, sources, threads).run();
        }
    }

    private void keep() throws IOException {
        Map<Digest, ContentReference> references = new HashMap<>();
        active().forEach(one -> references.put(one.item().digest(), reference(one.item())));
        Set<Digest> held = store.completeFetches(references);
        for (ItemFetch one : active()) {
            if (!held.contains(one.item().digest())) {
                one.fail(new NoSourceException());
            }
        }
        logSynced(active());
    }

    private ContentReference reference(CatalogItem item) {
        long listed = Optional.ofNullable(desired.entries().get(item.digest()))
                .map(Entry::revision)
                .orElse(0L);
        return ContentReference.inCatalog(item, desired.view().id(), listed);
    }

    private static void logSynced(List<ItemFetch> items) {
        if (items.size() == 1) {
            CatalogItem item = items.get(0).item();
            LOG.info("{} is Synced: {}", item.name(), item.digest());
        } else if (!items.isEmpty()) {
            LOG.info("{} and {} other items are Synced", items.get(0).item().name(), items.size() - 1);
        }
    }
}
