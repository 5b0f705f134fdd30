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
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one content, or many tiny ones: first the manifests, then the chunks that are missing, and last it writes the
 * references by which they count as held. The items share each round trip and each wait for the disk. If one of them
 * fails, the others go on, and what was fetched of it stays on disk. One thread.
 */
final class ContentFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ContentFetch.class);
    private static final int KEY = 12; // hex digits of the digest that name the content in presence

    private final WantedContent wanted;
    private final DiskContentStore store;
    private final ContentSources sources;
    private final UploadPrefetcher prefetcher;
    private final ExecutorService threads;
    private final List<ItemFetch> all;
    private final CatalogItem last; // a host that reports it as Synced very likely has the others too

    private boolean registered;

    /** Every byte is here, but together they do not have the digest of the content. */
    static final class WrongContentException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** No host that answers has what is missing. */
    static final class NoSourceException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** What is done for each item alone. */
    private interface Step {
        void run(ItemFetch one) throws IOException;
    }

    /**
     * @param items at least one; all were added on the same host
     * @param threads for the channels
     */
    ContentFetch(
            WantedContent wanted,
            List<ItemFetch> items,
            DiskContentStore store,
            ContentSources sources,
            UploadPrefetcher prefetcher,
            ExecutorService threads) {
        this.wanted = wanted;
        this.all = items;
        this.last = items.get(items.size() - 1).item();
        this.store = store;
        this.sources = sources;
        this.prefetcher = prefetcher;
        this.threads = threads;
    }

    /** Whether the store was told to keep what this fetch needs. */
    boolean isRegistered() {
        return registered;
    }

    /**
     * Fetches all items; waits for other hosts and for the disk. Afterwards each item is held, or has a
     * {@link ItemFetch#failure}; {@link FetchFailure#of} knows the kinds.
     */
    void run() {
        try {
            register();
            fetchManifests();
            try (ChunkBatch found = store.batch()) {
                fetchChunks(found);
                if (!wanted.view().voters().contains(last.addedOn())) {
                    forEach(active(), ItemFetch::verify); // a leader has hashed what was uploaded, but not this
                }
                found.force(found.chunks().size());
            }
            keep();
        } catch (IOException | RuntimeException e) {
            active().forEach(one -> one.fail(e));
        }
    }

    /** The items that have not failed. */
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
                store.fetches().remove(item.digest()); // else the garbage collector would read the manifest
                store.sweepSoon();
            } catch (IOException e) {
                one.fail(e);
            }
        }
    }

    /** Comes first: the garbage collector keeps what a registered fetch needs. */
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
        List<CatalogItem> lacking = new ArrayList<>();
        forEach(active(), one -> {
            Digest manifest = one.item().manifest();
            if (!store.manifests().hold(manifest) || !store.checks().manifest(manifest)) {
                lacking.add(one.item());
            }
        });
        try (ManifestFetch manifests = new ManifestFetch(store.manifests(), lacking)) {
            // Leaders first: a manifest is short, and a hostile follower could delay it for long.
            List<HostId> hosts = new ArrayList<>(sources.candidates(sources.holders(last), Set.of()));
            hosts.sort(Comparator.comparing(host -> !wanted.view().voters().contains(host)));
            for (HostId host : hosts) {
                if (lacking.isEmpty() || isStopped() || sources.ask(host, manifests::ask)) {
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

    /** @param found gets the chunks that are here already, but that a power cut could still take */
    private void fetchChunks(ChunkBatch found) throws IOException {
        forEach(active(), one -> one.reserveSpace(found));
        List<ItemFetch> incomplete =
                active().stream().filter(one -> one.promised() > 0).toList();
        if (!incomplete.isEmpty()) {
            transfer(incomplete);
            forEach(incomplete, one -> one.requireChunks(found));
        }
    }

    /** Tiny items that travel together show no progress until the transfer has ended. */
    private void transfer(List<ItemFetch> items) throws IOException {
        long missing = items.stream().mapToLong(ItemFetch::promised).sum();
        FetchProgress progress = items.size() == 1 ? items.get(0).progress() : new FetchProgress(missing);
        var job = new BulkScheduler.Job(
                BulkScheduler.Urgency.of(last, wanted.view().voters()),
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
        long listed = Optional.ofNullable(wanted.entries().get(item.digest()))
                .map(Entry::revision)
                .orElse(0L);
        return ContentReference.listed(item, wanted.view().id(), listed);
    }

    private static void logSynced(List<ItemFetch> items) {
        if (items.size() == 1) {
            CatalogItem item = items.get(0).item();
            LOG.info("{} is Synced: {}", item.name(), item.digest());
        } else if (!items.isEmpty()) {
            LOG.info("{} and {} more are Synced", items.get(0).item().name(), items.size() - 1);
        }
    }
}
