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
 * Fetches the chunks of a large upload while it is still running on a leader. Nothing of it is listed or shown: when
 * the content is in the catalog, its {@link ContentFetch} finds the chunks here and takes the transfer over. If it
 * never gets there, the garbage collector deletes them. {@link #run} belongs to one thread and does not wait.
 */
final class UploadPrefetcher {
    private static final Logger LOG = LoggerFactory.getLogger(UploadPrefetcher.class);
    private static final int MAX_UNREAD = 256; // chunks that are known and not asked for yet
    private static final Duration BETWEEN_PARTS = Duration.ofMillis(50); // of the list
    private static final Duration UNTIL_LISTED = Duration.ofSeconds(3); // it goes on so long after the upload's end
    private static final Duration UNTIL_SWEEP = Duration.ofMinutes(1);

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

    /** Announces this host's running upload, and begins to fetch that of another leader. */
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
        if (!swept && before != null && System.nanoTime() - before.endedAt > UNTIL_SWEEP.toNanos()) {
            swept = true;
            store.sweepSoon();
        }
    }

    /**
     * If the upload that became this item is still being fetched, lets that transfer go on to the end of the item, and
     * waits for it. A new transfer would leave the link idle for a moment, on each host of the chain. Any thread may
     * call this.
     *
     * @param item its manifest is here
     * @return false if chunks may still be missing
     */
    boolean finish(CatalogItem item, ChunkTransfer.Content content) throws IOException {
        Prefetch running = last;
        if (running == null || !running.isRunning() || !running.mayBeOf(item) || running.listed.getAndSet(true)) {
            return false;
        }
        try (ChunkList chunks = store.manifests().open(item.manifest()).chunks()) {
            running.transfer.continueAs(content);
            running.queue.completeWith(chunks, content.progress());
            running.ended.join();
            return running.queue.isDrained();
        }
    }

    /** Whether it fetches nothing now. */
    boolean isIdle() {
        return last == null || !last.isRunning();
    }

    void stop() {
        if (last != null) {
            last.stopped.countDown();
        }
    }

    /** Transfers the chunks of one upload on one thread, and reads their list on another. */
    private final class Prefetch implements Runnable {
        private final HostId leader;
        private final Announcement upload;
        private final ChunkQueue queue;
        private final ChunkTransfer transfer;
        private final AtomicBoolean listed = new AtomicBoolean();
        private final CountDownLatch stopped = new CountDownLatch(1);
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile long endedAt; // nano time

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

        /** If this guess is wrong, the transfer still brings the right chunks: those of the manifest. */
        boolean mayBeOf(CatalogItem item) {
            return leader.equals(item.addedOn()) && upload.length() == item.size();
        }

        @Override
        public void run() {
            try (queue) {
                store.require(upload.length(), 0);
                threads.execute(this::readList);
                transfer.run();
            } catch (IOException | RuntimeException e) {
                LOG.debug("The rest of the upload on {} is fetched after its end", leader, e);
            } finally {
                stopped.countDown();
                endedAt = System.nanoTime();
                ended.complete(null);
            }
        }

        private void readList() {
            try {
                sources.ask(leader, this::readList);
                queue.complete();
                isStoppedWithin(UNTIL_LISTED);
            } catch (ContentSources.DiskException e) {
                throw new IllegalStateException("reading a list writes nothing", e);
            } finally {
                stopped.countDown();
            }
        }

        /** Returns when the upload has ended. */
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
                        throw new IOException(known + " chunks in an upload of " + upload.length() + " bytes");
                    }
                    queue.add(ChunkList.bare(entries.get()));
                }
            } while (!isStoppedWithin(BETWEEN_PARTS));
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
