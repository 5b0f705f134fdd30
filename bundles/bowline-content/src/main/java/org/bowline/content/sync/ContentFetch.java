package org.bowline.content.sync;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.ManifestFiles;
import org.bowline.content.wire.ContentClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one content: first its manifest, then the chunks that are missing, and last it writes the reference by which
 * the content counts as held. If it fails on the way, what was fetched stays on disk.
 */
final class ContentFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ContentFetch.class);
    private static final int KEY = 12; // hex digits of the digest that name the content in presence

    private final WantedContent wanted;
    private final CatalogItem item;
    private final DiskContentStore store;
    private final ContentSources sources;
    private final ExecutorService threads;
    private final LongSupplier promised;
    private final FetchProgress progress;
    private volatile boolean stopped;
    private volatile boolean registered;
    private volatile boolean counted; // whether it is known which chunks are missing

    /** Every byte is here, but together they do not have the digest of the content. */
    static final class WrongContentException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** No host that answers has what is missing. */
    static final class NoSourceException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param threads for the channels
     * @param promised bytes of the store that the other fetches still need
     */
    ContentFetch(
            WantedContent wanted,
            CatalogItem item,
            DiskContentStore store,
            ContentSources sources,
            ExecutorService threads,
            LongSupplier promised) {
        this.wanted = wanted;
        this.item = item;
        this.store = store;
        this.sources = sources;
        this.threads = threads;
        this.promised = promised;
        this.progress = new FetchProgress(item.size());
    }

    CatalogItem item() {
        return item;
    }

    FetchProgress progress() {
        return progress;
    }

    /** Bytes that the store must have free for the next step. The first step is to fetch the manifest. */
    long needed() {
        return Math.max(1, counted ? progress.bytesLeft() : Manifest.longest(item.size()));
    }

    /** Bytes that it will still store; 0 while that is not known. */
    long promised() {
        return counted ? progress.bytesLeft() : 0;
    }

    /** Ends it soon; {@link #run} then throws {@link NoSourceException}. */
    void stop() {
        stopped = true;
    }

    /** Whether the store was told to keep what this fetch needs. */
    boolean isRegistered() {
        return registered;
    }

    /**
     * Fetches all of it; waits for other hosts and for the disk.
     *
     * @throws org.bowline.api.RefusedException {@code STORE_FULL}
     * @throws NoSourceException if it has to be tried again later
     * @throws WrongContentException if its chunks are right and its digest is not
     * @throws MalformedException if its manifest is one that no honest host writes
     */
    void run() throws IOException {
        try {
            register();
            if (!store.manifests().hold(item.manifest()) || !store.checks().manifest(item.manifest())) {
                fetchManifest();
            }
            try (ChunkBatch found = store.batch()) {
                fetchChunks(found);
                verify();
                found.force(found.chunks().size());
            }
            keep();
            LOG.info("{} is Synced: {}", item.name(), item.digest());
        } catch (MalformedException e) {
            LOG.warn("{}, added by {}, has no valid manifest", item.name(), item.addedOn());
            store.fetches().remove(item.digest()); // else the garbage collector would read the manifest
            store.sweepSoon();
            throw e;
        }
    }

    /** Comes first: the garbage collector keeps what a registered fetch needs. */
    private void register() throws IOException {
        if (!store.fetches().get(item.digest()).equals(Optional.of(item))) {
            store.fetches().put(item.digest(), item);
        }
        registered = true;
    }

    private void fetchManifest() throws IOException {
        for (HostId host : sources.candidates(sources.holders(item), Set.of())) {
            try (ManifestFiles.Draft draft = store.manifests().draft()) {
                if (!stopped && sources.ask(host, client -> receiveManifest(client, draft))) {
                    draft.keep(item.manifest(), () -> store.fetches().put(item.digest(), item));
                    return;
                }
            }
        }
        throw new NoSourceException();
    }

    private boolean receiveManifest(ContentClient client, ManifestFiles.Draft draft) throws IOException {
        client.askManifest(item.manifest());
        boolean complete = client.take((in, length) -> {
            if (draft.length() + length > Manifest.longest(item.size())) {
                throw new IOException("a manifest that is too long");
            }
            draft.raw(in.readNBytes(length));
        });
        if (complete && !draft.end().equals(item.manifest())) {
            throw new ContentSources.WrongBytesException("a wrong manifest of " + item.name());
        }
        return complete;
    }

    /** @param found gets the chunks that are here already, but that a power cut could still take */
    private void fetchChunks(ChunkBatch found) throws IOException {
        long missing = missing(found);
        progress.restart(item.size() - missing);
        counted = true;
        store.require(missing, promised.getAsLong());
        if (missing > 0) {
            transfer(missing);
            if (missing(found) > 0) {
                throw new NoSourceException();
            }
        }
    }

    private void transfer(long missing) throws IOException {
        var job = new BulkScheduler.Job(
                urgency(), item.size(), item.digest().hex().substring(0, KEY));
        var content = new ChunkTransfer.Content(job, missing, () -> sources.holders(item), progress);
        try (ChunkQueue queue = new ChunkQueue(store, progress)) {
            queue.add(store.manifests().open(item.manifest()).chunks());
            queue.complete();
            new ChunkTransfer(content, queue, store, sources, threads, () -> stopped).run();
        }
    }

    private BulkScheduler.Urgency urgency() {
        if (!wanted.view().voters().contains(item.addedOn())) {
            return BulkScheduler.Urgency.BROUGHT;
        }
        return isCode(item) ? BulkScheduler.Urgency.CODE : BulkScheduler.Urgency.UPLOADED;
    }

    /** Whether a rollout or a cluster may be waiting for it. */
    static boolean isCode(CatalogItem item) {
        return item.kind() == Kind.AGENT || item.kind() == Kind.PROVIDER;
    }

    /** Bytes that are not here; equal chunks in a row count once. */
    private long missing(ChunkBatch found) throws IOException {
        long missing = 0;
        long size = 0;
        try (ChunkList.Opened opened = store.manifests().open(item.manifest())) {
            Manifest manifest = opened.manifest();
            if (!manifest.content().equals(item.digest()) || manifest.size() != item.size()) {
                throw new MalformedException("the manifest is that of " + manifest.content());
            }
            Optional<Chunk> before = Optional.empty();
            for (var next = opened.chunks().next();
                    next.isPresent();
                    next = opened.chunks().next()) {
                size += next.get().length();
                if (!next.equals(before) && !store.chunks().hold(next.get(), found)) {
                    missing += next.get().length();
                }
                before = next;
            }
        }
        if (size != item.size()) {
            throw new MalformedException("manifest of " + size + " bytes for " + item.size());
        }
        return missing;
    }

    /**
     * Hashes the whole content, unless a leader did that when it was uploaded. Nobody has checked yet what a joining
     * host brings.
     */
    private void verify() throws IOException {
        if (wanted.view().voters().contains(item.addedOn())) {
            return;
        }
        boolean right = false;
        try (InputStream in = store.read(item.manifest(), 0)) {
            right = Digests.digest(in).equals(item.digest());
        } finally {
            if (!right) {
                requireUndamaged();
            }
        }
        if (!right) {
            LOG.warn("{}, added by {}, does not have its digest", item.name(), item.addedOn());
            throw new WrongContentException();
        }
    }

    /** Some chunks were here before, and the disk may have damaged them since. */
    private void requireUndamaged() throws IOException {
        boolean undamaged = true;
        try (ChunkList.Opened opened = store.manifests().open(item.manifest())) {
            ChunkList list = opened.chunks();
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                undamaged &= store.checks().chunk(next.get().digest());
            }
        }
        if (!undamaged) {
            throw new IOException("the disk has damaged some of it, which is fetched again");
        }
    }

    private void keep() throws IOException {
        long listed = Optional.ofNullable(wanted.entries().get(item.digest()))
                .map(Entry::revision)
                .orElse(0L);
        store.refs()
                .put(item.digest(), ContentReference.listed(item, wanted.view().id(), listed));
        if (store.fetches().get(item.digest()).isEmpty()) {
            store.refs().remove(item.digest()); // retired meanwhile, and perhaps some of it is deleted already
            throw new NoSourceException();
        }
        store.fetches().remove(item.digest());
    }
}
