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
 * Fetches chunks over one channel of a {@link SourceDownload}. It asks for several chunks ahead, lets other hosts read
 * each one while it arrives, and verifies it before it writes it. Holds one chunk in memory. One thread.
 */
final class ChunkFetcher implements ContentClient.Sink {
    static final int MAX_ASKED = 128; // chunks asked for and not yet here
    private static final Duration RECHECK = Duration.ofMillis(50); // while it waits for an upload

    private final SourceDownload download;
    private final ChunkQueue queue;
    private final DiskContentStore store;
    private final ChunkBatch batch;
    private final ContentClient client;
    private final Deque<MissingChunk> asked = new ArrayDeque<>();
    private long ahead; // bytes asked for and not yet here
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
     * Fetches until the host has nothing more that is missing, or the download ends.
     *
     * @return false if a host of the chain did not get a chunk in time
     */
    boolean run() throws IOException {
        try {
            while (true) {
                ask();
                if (!asked.isEmpty()) {
                    if (!receive() && download.isRelayed()) {
                        return false;
                    }
                } else if (download.isEnding() || !queue.awaitUnread(RECHECK)) {
                    return true;
                }
            }
        } finally {
            asked.forEach(queue::failed);
        }
    }

    private void ask() throws IOException {
        while (ahead < download.window() && asked.size() < MAX_ASKED && !download.isEnding()) {
            Optional<MissingChunk> next = download.visit().next(batch);
            if (next.isEmpty()) {
                return;
            }
            asked.add(next.get());
            ahead += next.get().chunk().length();
            List<Digest> bases =
                    next.get().bases().stream().filter(store.chunks()::exists).toList();
            client.askChunk(next.get().chunk().digest(), ChunkCompression.best(bases), download.isRelayed());
        }
    }

    /** Receives the oldest chunk that was asked for; answers false if the host does not have it. */
    private boolean receive() throws IOException {
        Chunk chunk = asked.element().chunk();
        try {
            boolean complete = client.take(this);
            ahead -= chunk.length();
            if (complete) {
                store(arriving());
                asked.remove();
                queue.done(chunk);
            } else {
                download.visit().lacks(asked.remove());
            }
            return complete;
        } finally {
            discard();
        }
    }

    @Override
    public void begin(ChunkEncoding encoding) {
        discard();
        arriving = store.arriving().begin(asked.element().chunk(), encoding);
    }

    @Override
    public void accept(DataInputStream in, int length) throws IOException {
        if (!arriving().receive(in, length)) {
            throw wrong(arriving().chunk());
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

    private static ContentSources.WrongBytesException wrong(Chunk chunk) {
        return new ContentSources.WrongBytesException("wrong bytes instead of " + chunk.digest());
    }

    private void store(ArrivingChunk arrived) throws IOException {
        long began = System.nanoTime();
        Chunk chunk = arrived.chunk();
        byte[] bytes = ChunkCompression.restore(arrived, store)
                .filter(restored -> Digests.digest(restored, 0, restored.length).equals(chunk.digest()))
                .orElseThrow(() -> wrong(chunk));
        arrived.verified();
        try {
            store.chunks().put(chunk, bytes, batch);
        } catch (IOException e) {
            throw new ContentSources.DiskException(e);
        }
        download.worked(System.nanoTime() - began);
    }
}
