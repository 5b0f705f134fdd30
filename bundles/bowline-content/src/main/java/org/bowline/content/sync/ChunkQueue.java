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
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;

/**
 * The chunks of one fetch that are still missing, for several {@link ChunkFetcher}s. It reads the manifest on the way,
 * so that a large one is never in memory. The list of a running upload comes in parts. Safe for use by any thread.
 */
final class ChunkQueue implements Closeable {
    private static final int LOOK_AHEAD = 16; // chunks

    private final DiskContentStore store;

    // Guarded by this.
    private final Deque<ChunkList> lists = new ArrayDeque<>();
    private final Map<Digest, MissingChunk> fetching = new LinkedHashMap<>(); // in the order of the content
    private final NavigableMap<Long, MissingChunk> again = new TreeMap<>(); // in the order of failures
    private FetchProgress progress;
    private EarlierVersion earlier;
    private long failures;
    private boolean complete;

    ChunkQueue(DiskContentStore store, FetchProgress progress) {
        this.store = store;
        this.progress = progress;
        this.earlier = new EarlierVersion(store, progress.size());
    }

    /** The next chunks of the content; this queue closes the list. Has no effect once the queue is complete. */
    synchronized void add(ChunkList list) throws IOException {
        if (complete) {
            list.close();
        } else {
            lists.add(list);
            notifyAll();
        }
    }

    /**
     * The upload has become a content: its manifest takes the place of all chunks that were not looked at yet.
     *
     * @param listed counts the chunks from now on
     */
    synchronized void completeWith(ChunkList manifest, FetchProgress listed) throws IOException {
        close();
        lists.clear();
        lists.add(manifest);
        progress = listed;
        earlier = new EarlierVersion(store, listed.size());
        complete();
    }

    /** No more chunks will be added. */
    synchronized void complete() {
        complete = true;
        notifyAll();
    }

    /** How many chunks were added and not looked at yet. */
    synchronized long unread() {
        return lists.stream().mapToLong(ChunkList::left).sum();
    }

    /** Whether all chunks so far were looked at, and more are to come. */
    synchronized boolean waitsForUpload() {
        return !complete && lists.isEmpty();
    }

    /** Waits at most that long for chunks that were not looked at; answers false if none will come. */
    synchronized boolean awaitUnread(Duration limit) throws InterruptedIOException {
        if (waitsForUpload()) {
            ArrivingChunks.await(this, System.nanoTime() + limit.toNanos());
        }
        return !complete || !lists.isEmpty();
    }

    /** Starts to ask one host. */
    Visit visit() {
        return new Visit();
    }

    /**
     * Chooses what one host is asked for. It looks at each failed chunk only once, because a host may lack thousands.
     */
    final class Visit {
        // Guarded by the queue.
        private final Set<Digest> lacking = new HashSet<>();
        private long seen; // the last failure that was looked at

        private Visit() {}

        /**
         * The next missing chunk that the host may have; empty if there is none now.
         *
         * @param batch gets the chunks that are here already, but that a power cut could still take
         */
        Optional<MissingChunk> next(ChunkBatch batch) throws IOException {
            synchronized (ChunkQueue.this) {
                for (var failed = again.higherEntry(seen); failed != null; failed = again.higherEntry(seen)) {
                    seen = failed.getKey();
                    if (!lacking.contains(failed.getValue().chunk().digest())) {
                        again.remove(seen);
                        return Optional.of(failed.getValue());
                    }
                }
                return unread(batch);
            }
        }

        /** The host does not have it. */
        void lacks(MissingChunk missing) {
            synchronized (ChunkQueue.this) {
                lacking.add(missing.chunk().digest());
                failed(missing);
            }
        }

        /** Whether the host had all that it was asked for. */
        boolean hadAll() {
            synchronized (ChunkQueue.this) {
                return lacking.isEmpty();
            }
        }
    }

    private Optional<MissingChunk> unread(ChunkBatch batch) throws IOException {
        for (; !lists.isEmpty(); lists.remove().close()) {
            ChunkList list = lists.element();
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                Chunk chunk = next.get();
                if (fetching.containsKey(chunk.digest()) || store.chunks().hold(chunk, batch)) {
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
     * Finds the next missing chunks if none is known, as before the first host answers. Then there is something to
     * probe another host with.
     */
    synchronized void lookAhead(ChunkBatch batch) throws IOException {
        int count = fetching.isEmpty() ? LOOK_AHEAD : 0;
        for (int i = 0; i < count; i++) {
            unread(batch).ifPresent(this::failed);
        }
    }

    /** The chunk is stored. */
    synchronized void done(Chunk chunk) {
        fetching.remove(chunk.digest());
        progress.received(chunk.length());
    }

    /** It has to be asked for, or asked for again. */
    synchronized void failed(MissingChunk missing) {
        again.put(++failures, missing);
    }

    /** Whether chunks are known to be missing. */
    synchronized boolean isFetching() {
        return !fetching.isEmpty();
    }

    /** A long chunk among those asked for that is not the next to arrive; empty if none was asked for. */
    synchronized Optional<Chunk> ahead() {
        int count = Math.min(fetching.size(), ChunkFetcher.MAX_ASKED);
        return fetching.values().stream()
                .skip(count / 4)
                .limit(count / 4 + 1)
                .map(MissingChunk::chunk)
                .max(Comparator.comparingInt(Chunk::length));
    }

    /** Whether nothing is left to fetch. */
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
