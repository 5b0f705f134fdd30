package org.bowline.content.sync;

import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ArrivingChunk;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.wire.ChunkCompression;
import org.bowline.content.wire.ContentClient;
import org.jspecify.annotations.Nullable;

/**
 * Fetches chunks over one channel of a {@link SourceDownload}. It pipelines its requests, lets other hosts read each
 * chunk as it arrives, and verifies the chunk before writing it. Holds one chunk in memory. Not thread-safe.
 */
final class ChunkFetcher implements ContentClient.Sink {
    static final int MAX_REQUESTS = 128; // outstanding chunk requests
    private static final Duration RECHECK = Duration.ofMillis(50); // polling interval during a running upload

    private final SourceDownload download;
    private final ChunkQueue queue;
    private final DiskContentStore store;
    private final ChunkBatch batch;
    private final ContentClient client;
    private final Deque<MissingChunk> requested = new ArrayDeque<>();
    private long bytesInFlight; // bytes requested but not yet received
    private @Nullable ArrivingChunk arriving;

    ChunkFetcher(
            SourceDownload download, ChunkQueue queue, DiskContentStore store, ChunkBatch batch, ContentClient client) {
        this.download = download;
        this.queue = queue;
        this.store = store;
        this.batch = batch;
        this.client = client;
    }

    /**
     * Fetches chunks until this host needs nothing more from the source, or until the download is stopped.
     *
     * @return false if the source is a relay and did not receive a chunk in time
     */
    boolean run() throws IOException {
        try {
            while (true) {
                sendRequests();
                if (!requested.isEmpty()) {
                    if (!receive() && download.isRelayed()) {
                        return false;
                    }
                } else if (download.isEnding() || !queue.awaitUnread(RECHECK)) {
                    return true;
                }
            }
        } finally {
            requested.forEach(queue::failed);
        }
    }

    private void sendRequests() throws IOException {
        while (bytesInFlight < download.window() && requested.size() < MAX_REQUESTS && !download.isEnding()) {
            Optional<MissingChunk> next = download.visit().next();
            if (next.isEmpty()) {
                return;
            }
            requested.add(next.get());
            bytesInFlight += next.get().chunk().length();
            List<Digest> bases =
                    next.get().bases().stream().filter(store.chunks()::exists).toList();
            client.requestChunk(next.get().chunk().digest(), ChunkCompression.best(bases), download.isRelayed());
        }
    }

    /** Receives the oldest requested chunk. Returns false if the source does not have it. */
    private boolean receive() throws IOException {
        Chunk chunk = requested.element().chunk();
        try {
            boolean complete = client.take(this);
            bytesInFlight -= chunk.length();
            if (complete) {
                store(arriving());
                requested.remove();
                queue.done(chunk);
            } else {
                download.visit().markMissing(requested.remove());
            }
            return complete;
        } finally {
            discard();
        }
    }

    @Override
    public void begin(ChunkEncoding encoding) {
        discard();
        arriving = store.arriving().begin(requested.element().chunk(), encoding);
    }

    @Override
    public void accept(DataInputStream in, int length) throws IOException {
        if (!arriving().receive(in, length)) {
            throw corrupt(arriving().chunk());
        }
        download.received(length);
    }

    private ArrivingChunk arriving() {
        return Optional.ofNullable(arriving).orElseThrow();
    }

    private void discard() {
        if (arriving != null) {
            arriving.close();
            arriving = null;
        }
    }

    private static ContentSources.WrongBytesException corrupt(Chunk chunk) {
        return new ContentSources.WrongBytesException("corrupt data for chunk " + chunk.digest());
    }

    private void store(ArrivingChunk arrived) throws IOException {
        long began = System.nanoTime();
        Chunk chunk = arrived.chunk();
        byte[] bytes = ChunkCompression.restore(arrived, store)
                .filter(restored -> Digests.digest(restored, 0, chunk.length()).equals(chunk.digest()))
                .orElseThrow(() -> corrupt(chunk));
        arrived.verified();
        try {
            store.chunks().put(chunk, bytes, batch);
        } catch (IOException e) {
            throw new ContentSources.DiskException(e);
        }
        download.worked(System.nanoTime() - began);
    }
}
