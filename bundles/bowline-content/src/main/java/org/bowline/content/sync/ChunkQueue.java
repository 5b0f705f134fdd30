package org.bowline.content.sync;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.store.ArrivingChunks;
import org.bowline.content.store.DiskContentStore;

/**
 * The missing chunks of one fetch, shared by several {@link ChunkFetcher}s. The manifest is read incrementally, so it
 * never has to fit into memory. The chunk list of a running upload is added in parts. Thread-safe.
 */
final class ChunkQueue implements Closeable {
    private static final int LOOK_AHEAD = 16; // chunks

    private final DiskContentStore store;

    // Guarded by this.
    private final Deque<ChunkList> lists = new ArrayDeque<>();
    private final Map<Digest, MissingChunk> fetching = new LinkedHashMap<>(); // in content order
    private final NavigableMap<Long, MissingChunk> retries = new TreeMap<>(); // in order of failure
    private FetchProgress progress;
    private EarlierVersion earlier;
    private long failures;
    private boolean complete;

    ChunkQueue(DiskContentStore store, FetchProgress progress) {
        this.store = store;
        this.progress = progress;
        this.earlier = new EarlierVersion(store, progress.size());
    }

    /** Appends the next chunks of the item, unless the queue is complete. The queue closes the list. */
    synchronized void add(ChunkList list) throws IOException {
        if (complete) {
            list.close();
        } else {
            lists.add(list);
            notifyAll();
        }
    }

    /**
     * Replaces all unread chunks with the manifest, once the upload has been added to the catalog.
     *
     * @param listed tracks the progress from now on
     */
    synchronized void completeWith(ChunkList manifest, FetchProgress listed) throws IOException {
        close();
        lists.clear();
        lists.add(manifest);
        progress = listed;
        earlier = new EarlierVersion(store, listed.size());
        complete();
    }

    /** Signals that no more chunks will be added. */
    synchronized void complete() {
        complete = true;
        notifyAll();
    }

    /** Returns the number of chunks that were added but not read yet. */
    synchronized long unread() {
        return lists.stream().mapToLong(ChunkList::left).sum();
    }

    /** Returns whether all chunks added so far have been read and more are expected. */
    synchronized boolean waitsForUpload() {
        return !complete && lists.isEmpty();
    }

    /** Waits up to the given time for unread chunks. Returns false if no more chunks will be added. */
    synchronized boolean awaitUnread(Duration limit) throws InterruptedIOException {
        if (waitsForUpload()) {
            ArrivingChunks.await(this, System.nanoTime() + limit.toNanos());
        }
        return !complete || !lists.isEmpty();
    }

    /** Starts fetching from one host. */
    Visit visit() {
        return new Visit();
    }

    /**
     * Selects the chunks to request from one host. Each failed chunk is considered only once, because a host may be
     * missing thousands.
     */
    final class Visit {
        // Guarded by the queue.
        private final Set<Digest> unavailable = new HashSet<>();
        private long seen; // the last failure that was considered

        private Visit() {}

        /** Returns the next missing chunk that the host may have, or empty if there is currently none. */
        Optional<MissingChunk> next() throws IOException {
            synchronized (ChunkQueue.this) {
                for (var failed = retries.higherEntry(seen); failed != null; failed = retries.higherEntry(seen)) {
                    seen = failed.getKey();
                    if (!unavailable.contains(failed.getValue().chunk().digest())) {
                        retries.remove(seen);
                        return Optional.of(failed.getValue());
                    }
                }
                return nextUnread();
            }
        }

        /** Records that the host does not have the chunk. */
        void markMissing(MissingChunk missing) {
            synchronized (ChunkQueue.this) {
                unavailable.add(missing.chunk().digest());
                failed(missing);
            }
        }

        /** Returns whether the host had every requested chunk. */
        boolean hadAll() {
            synchronized (ChunkQueue.this) {
                return unavailable.isEmpty();
            }
        }
    }

    private Optional<MissingChunk> nextUnread() throws IOException {
        for (; !lists.isEmpty(); lists.remove().close()) {
            ChunkList list = lists.element();
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                Chunk chunk = next.get();
                if (fetching.containsKey(chunk.digest()) || store.chunks().hold(chunk)) {
                    earlier.present(chunk);
                } else {
                    MissingChunk missing = earlier.missing(chunk);
                    fetching.put(chunk.digest(), missing);
                    return Optional.of(missing);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Reads ahead if no missing chunks are known yet, for example before the first host responds, so that there are
     * chunks available for probing another host.
     */
    synchronized void lookAhead() throws IOException {
        int count = fetching.isEmpty() ? LOOK_AHEAD : 0;
        for (int i = 0; i < count; i++) {
            nextUnread().ifPresent(this::failed);
        }
    }

    /** Records that the chunk has been stored. */
    synchronized void done(Chunk chunk) {
        fetching.remove(chunk.digest());
        progress.received(chunk.length());
    }

    /** Queues the chunk to be requested or retried. */
    synchronized void failed(MissingChunk missing) {
        retries.put(++failures, missing);
    }

    /** Returns whether chunks are known to be missing. */
    synchronized boolean isFetching() {
        return !fetching.isEmpty();
    }

    /**
     * Returns a large chunk that has been requested but is not due next, or empty if there are no outstanding requests.
     */
    synchronized Optional<Chunk> probeCandidate() {
        int count = Math.min(fetching.size(), ChunkFetcher.MAX_REQUESTS);
        return fetching.values().stream()
                .skip(count / 4)
                .limit(count / 4 + 1)
                .map(MissingChunk::chunk)
                .max(Comparator.comparingInt(Chunk::length));
    }

    /** Returns whether nothing is left to fetch. */
    synchronized boolean isDrained() {
        return complete && lists.isEmpty() && fetching.isEmpty();
    }

    @Override
    public synchronized void close() throws IOException {
        for (ChunkList list : lists) {
            list.close();
        }
    }
}
