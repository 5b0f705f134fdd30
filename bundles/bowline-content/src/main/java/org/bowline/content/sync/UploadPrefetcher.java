package org.bowline.content.sync;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.UploadChunkIndex.Announcement;
import org.bowline.content.wire.ContentClient;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the chunks of a large upload while it is still running on a leader. Prefetching is invisible to users. Once
 * the item is in the catalog, its {@link ContentFetch} finds the chunks and takes over the transfer. If the upload
 * never completes, the garbage collector deletes them. {@link #run} must be called from a single thread and does not
 * block.
 */
final class UploadPrefetcher {
    private static final Logger LOG = LoggerFactory.getLogger(UploadPrefetcher.class);
    private static final int MAX_UNREAD = 256; // chunks that are known but not yet requested
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50); // polling interval for the chunk list
    private static final Duration CATALOG_GRACE_PERIOD = Duration.ofSeconds(3); // grace period after the upload ends
    private static final Duration SWEEP_DELAY = Duration.ofMinutes(1);

    private final DiskContentStore store;
    private final ContentSources sources;
    private final Executor threads;
    private volatile @Nullable Prefetch last;
    private boolean swept = true;

    UploadPrefetcher(DiskContentStore store, ContentSources sources, Executor threads) {
        this.store = store;
        this.sources = sources;
        this.threads = threads;
    }

    /** Announces this host's running upload, and starts prefetching an upload from another leader. */
    void run(GroupView view) {
        sources.reports().announce(store.uploadIndex().announcement());
        Prefetch before = last;
        if (before != null && before.isRunning()) {
            return;
        }
        for (Map.Entry<HostId, Announcement> upload :
                sources.reports().uploads(view.voters()).entrySet()) {
            boolean isNew = before == null || !before.upload.equals(upload.getValue());
            if (isNew && !upload.getKey().equals(view.self())) {
                Prefetch next = new Prefetch(upload.getKey(), upload.getValue());
                threads.execute(next);
                last = next;
                swept = false;
                return;
            }
        }
        if (!swept && before != null && System.nanoTime() - before.endedAt > SWEEP_DELAY.toNanos()) {
            swept = true;
            store.scheduleSweep();
        }
    }

    /**
     * If this item's upload is still being prefetched, extends that transfer to the end of the item and waits for it.
     * Starting a new transfer would briefly leave the link idle on each host of the chain. May be called from any
     * thread.
     *
     * @param item an item whose manifest is already stored
     * @return false if chunks may still be missing
     */
    boolean finish(CatalogItem item, ChunkTransfer.Content content) throws IOException {
        Prefetch running = last;
        if (running == null || !running.isRunning() || !running.mayMatch(item) || running.listed.getAndSet(true)) {
            return false;
        }
        try (ChunkList chunks = store.manifests().open(item.manifest()).chunks()) {
            running.transfer.continueAs(content);
            running.queue.completeWith(chunks, content.progress());
            running.ended.join();
            return running.queue.isDrained();
        }
    }

    /** Returns whether no prefetch is running. */
    boolean isIdle() {
        return last == null || !last.isRunning();
    }

    void stop() {
        if (last != null) {
            last.stopped.countDown();
        }
    }

    /** Transfers the chunks of an upload on one thread, while another thread reads the chunk list. */
    private final class Prefetch implements Runnable {
        private final HostId leader;
        private final Announcement upload;
        private final ChunkQueue queue;
        private final ChunkTransfer transfer;
        private final AtomicBoolean listed = new AtomicBoolean();
        private final CountDownLatch stopped = new CountDownLatch(1);
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile long endedAt; // monotonic time

        Prefetch(HostId leader, Announcement upload) {
            this.leader = leader;
            this.upload = upload;
            var progress = new FetchProgress(upload.length());
            var job = new BulkScheduler.Job(
                    BulkScheduler.Urgency.UNFINISHED, upload.length(), Long.toHexString(upload.number()));
            var content = new ChunkTransfer.Content(
                    job, upload.length(), () -> Set.of(leader), progress, () -> stopped.getCount() == 0);
            queue = new ChunkQueue(store, progress);
            transfer = new ChunkTransfer(content, queue, store, sources, threads);
        }

        boolean isRunning() {
            return !ended.isDone();
        }

        /**
         * Guesses whether the item is the one being uploaded. A wrong guess is harmless, because the transfer then
         * fetches the chunks in the item's manifest anyway.
         */
        boolean mayMatch(CatalogItem item) {
            return leader.equals(item.addedOn()) && upload.length() == item.size();
        }

        @Override
        public void run() {
            try (queue) {
                store.require(upload.length(), 0);
                threads.execute(this::readList);
                transfer.run();
            } catch (IOException | RuntimeException e) {
                LOG.debug(
                        "Stopped prefetching from {}; the rest will be fetched after the upload completes", leader, e);
            } finally {
                stopped.countDown();
                endedAt = System.nanoTime();
                ended.complete(null);
            }
        }

        private void readList() {
            try {
                sources.send(leader, this::readList);
                queue.complete();
                isStoppedWithin(CATALOG_GRACE_PERIOD);
            } catch (ContentSources.DiskException e) {
                throw new IllegalStateException("Unexpected disk failure while reading a remote chunk list", e);
            } finally {
                stopped.countDown();
            }
        }

        /** Reads the upload's chunk list, blocking until the upload has finished. */
        private boolean readList(ContentClient client) throws IOException {
            long known = 0;
            do {
                if (queue.unread() < MAX_UNREAD) {
                    Optional<byte[]> entries = client.uploadChunks(upload.number(), known);
                    if (entries.isEmpty()) {
                        return true;
                    }
                    known += entries.get().length / Chunk.ENCODED;
                    if (known > ChunkingParameters.TAR.maxChunks(upload.length())) {
                        throw new IOException(
                                "The host listed " + known + " chunks for an upload of " + upload.length() + " bytes");
                    }
                    queue.add(ChunkList.headerless(entries.get()));
                }
            } while (!isStoppedWithin(POLL_INTERVAL));
            return true;
        }

        private boolean isStoppedWithin(Duration time) {
            try {
                return stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
        }
    }
}
