package org.bowline.content.sync;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.content.CatalogItem;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One item of a {@link ContentFetch}: how far it is, and the checks that it has to pass. The thread of the fetch
 * changes it; any thread may read it.
 */
final class ItemFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ItemFetch.class);

    private final CatalogItem item;
    private final DiskContentStore store;
    private final LongSupplier promisedToOthers;
    private final FetchProgress progress;

    private volatile boolean counted; // whether it is known which chunks are missing
    private volatile boolean stopped;
    private volatile @Nullable Exception failure;

    /** @param promisedToOthers bytes of the store that all other items still need */
    ItemFetch(CatalogItem item, DiskContentStore store, LongSupplier promisedToOthers) {
        this.item = item;
        this.store = store;
        this.promisedToOthers = promisedToOthers;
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
        return counted && failure == null ? progress.bytesLeft() : 0;
    }

    /** Nobody wants it any more. The fetch ends soon if that is true of all its items. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    /** The fetch goes on without it. */
    void fail(Exception cause) {
        failure = cause;
    }

    Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Counts the missing chunks, and makes sure that there is space for them.
     *
     * @param found gets the chunks that are here already, but that a power cut could still take
     * @throws org.bowline.api.RefusedException {@code STORE_FULL}
     */
    void reserveSpace(ChunkBatch found) throws IOException {
        store.require(count(found), promisedToOthers.getAsLong());
    }

    /** Throws {@link ContentFetch.NoSourceException} if a chunk is still missing after the transfer. */
    void requireChunks(ChunkBatch found) throws IOException {
        if (count(found) > 0) {
            throw new ContentFetch.NoSourceException();
        }
    }

    /** Bytes that are not here; equal chunks in a row count once. */
    private long count(ChunkBatch found) throws IOException {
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
        progress.restart(size - missing);
        counted = true;
        return missing;
    }

    /** Hashes the whole content, and throws {@link ContentFetch.WrongContentException} if it has another digest. */
    void verify() throws IOException {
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
            throw new ContentFetch.WrongContentException();
        }
    }

    /** Some chunks were here before, and the disk may have damaged them since. */
    private void requireUndamaged() throws IOException {
        boolean undamaged = true;
        try (ChunkList list = store.manifests().open(item.manifest()).chunks()) {
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                undamaged &= store.checks().chunk(next.get().digest());
            }
        }
        if (!undamaged) {
            throw new IOException("the disk has damaged some of it, which is fetched again");
        }
    }
}
