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
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress and validation of one item in a {@link ContentFetch}. Only the fetch thread modifies it, but any thread
 * may read it.
 */
final class ItemFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ItemFetch.class);

    private final CatalogItem item;
    private final DiskContentStore store;
    private final LongSupplier reservedForOthers;
    private final FetchProgress progress;

    private volatile boolean counted; // whether the missing chunks have been determined
    private volatile boolean stopped;
    private volatile @Nullable Exception failure;

    /** @param reservedForOthers supplies the store space that is reserved for all other items, in bytes */
    ItemFetch(CatalogItem item, DiskContentStore store, LongSupplier reservedForOthers) {
        this.item = item;
        this.store = store;
        this.reservedForOthers = reservedForOthers;
        this.progress = new FetchProgress(item.size());
    }

    CatalogItem item() {
        return item;
    }

    FetchProgress progress() {
        return progress;
    }

    /** Returns the free space required for the next step, in bytes. The first step is to fetch the manifest. */
    long needed() {
        return Math.max(1, counted ? progress.bytesLeft() : Manifest.maxLength(item.size()));
    }

    /** Returns the number of bytes still to be stored, or 0 if that is not known yet. */
    long reserved() {
        return counted && failure == null ? progress.bytesLeft() : 0;
    }

    /** Cancels this item. The fetch stops shortly after all of its items have been cancelled. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    /** Marks this item as failed. The fetch continues with the other items. */
    void fail(Exception cause) {
        failure = cause;
    }

    Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Counts the missing chunks, and checks that there is space for them.
     *
     * @throws org.bowline.api.RefusedException {@code STORE_FULL}
     */
    void reserveSpace() throws IOException {
        store.require(count(), reservedForOthers.getAsLong());
    }

    /** Throws {@link ContentFetch.NoSourceException} if a chunk is still missing after the transfer. */
    void requireChunks() throws IOException {
        if (count() > 0) {
            throw new ContentFetch.NoSourceException();
        }
    }

    /** Returns the number of missing bytes. Consecutive identical chunks count once. */
    private long count() throws IOException {
        long missing = 0;
        long size = 0;
        try (ChunkList.Opened opened = store.manifests().open(item.manifest())) {
            Manifest manifest = opened.manifest();
            if (!manifest.content().equals(item.digest()) || manifest.size() != item.size()) {
                throw new MalformedException("The manifest describes different content: " + manifest.content());
            }
            Optional<Chunk> before = Optional.empty();
            for (var next = opened.chunks().next();
                    next.isPresent();
                    next = opened.chunks().next()) {
                size += next.get().length();
                if (!next.equals(before) && !store.chunks().hold(next.get())) {
                    missing += next.get().length();
                }
                before = next;
            }
        }
        if (size != item.size()) {
            throw new MalformedException(
                    "The chunks in the manifest total " + size + " bytes instead of " + item.size());
        }
        progress.restart(size - missing);
        counted = true;
        return missing;
    }

    /** Hashes the whole item, and throws {@link ContentFetch.WrongContentException} if the digest does not match. */
    void verify() throws IOException {
        boolean intact = false;
        try (InputStream in = store.read(item.manifest(), 0)) {
            intact = Digests.digest(in).equals(item.digest());
        } finally {
            if (!intact) {
                requireUndamaged();
            }
        }
        if (!intact) {
            LOG.warn("{}, added by {}, does not match its digest", item.name(), item.addedOn());
            throw new ContentFetch.WrongContentException();
        }
    }

    /** Verifies each chunk, because chunks that were already stored may have been corrupted on disk. */
    private void requireUndamaged() throws IOException {
        boolean undamaged = true;
        try (ChunkList list = store.manifests().open(item.manifest()).chunks()) {
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                undamaged &= store.chunks().read(next.get().digest()).isPresent();
            }
        }
        if (!undamaged) {
            throw new IOException("Some chunks are corrupt on disk and will be fetched again");
        }
    }
}
