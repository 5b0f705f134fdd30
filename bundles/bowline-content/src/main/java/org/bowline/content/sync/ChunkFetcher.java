package org.bowline.content.sync;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.bowline.api.identity.HostId;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Sha256;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.wire.ContentClient;

/**
 * One of the workers of a {@link ContentFetch}: takes chunks from the queue and asks one host after another for them,
 * until all chunks are here or no host is left to ask. It asks for several chunks ahead, and verifies each one before
 * it writes it. Holds one chunk in memory. One thread.
 */
final class ChunkFetcher implements Callable<Void> {
    private static final long MAX_AHEAD = 4L << 20; // bytes asked for and not yet here
    private static final int MAX_ASKED = 128; // chunks asked for and not yet here
    private static final long MAX_UNFORCED = 64L << 20; // bytes that a power cut may take

    private final ContentFetch fetch;
    private final ChunkQueue queue;
    private final DiskContentStore store;
    private final ContentSources sources;
    private final byte[] buffer;
    private final Deque<Chunk> asked = new ArrayDeque<>();
    private long ahead;
    private long unforced;
    private int filled;

    ChunkFetcher(ContentFetch fetch, ChunkQueue queue, DiskContentStore store, ContentSources sources) {
        this.fetch = fetch;
        this.queue = queue;
        this.store = store;
        this.sources = sources;
        this.buffer = new byte[(int) Math.min(fetch.item().size(), ChunkingParameters.MAX_CHUNK)];
    }

    @Override
    public Void call() throws IOException {
        Set<HostId> lacking = new HashSet<>();
        try (ChunkBatch batch = store.batch()) {
            boolean more = true;
            while (more && !fetch.isStopped() && !queue.isDrained()) {
                List<HostId> holders = sources.holders(fetch.item(), lacking);
                if (holders.isEmpty()) {
                    break;
                }
                HostId host = holders.get(0);
                if (sources.ask(host, client -> fetchFrom(client, batch))) {
                    more = !queue.isEmpty();
                } else {
                    lacking.add(host);
                }
            }
            force(batch);
        } catch (ContentSources.DiskException e) {
            fetch.stop(); // the other workers have the same disk
            throw e;
        }
        return null;
    }

    /** Fetches until the host has nothing more that is missing; answers false if it lacked something. */
    private boolean fetchFrom(ContentClient host, ChunkBatch batch) throws IOException {
        ChunkQueue.Visit visit = queue.visit();
        String name = sources.name(host.peer());
        fetch.progress().from(name);
        try {
            do {
                ask(host, visit, batch);
            } while (receive(host, visit, batch));
            return visit.hadAll();
        } finally {
            fetch.progress().noLongerFrom(name);
            asked.forEach(queue::failed);
            asked.clear();
            ahead = 0;
        }
    }

    private void ask(ContentClient host, ChunkQueue.Visit visit, ChunkBatch batch) throws IOException {
        while (ahead < MAX_AHEAD && asked.size() < MAX_ASKED && !fetch.isStopped()) {
            Optional<Chunk> chunk = visit.next(batch);
            if (chunk.isEmpty()) {
                return;
            }
            asked.add(chunk.get());
            ahead += chunk.get().length();
            host.askChunk(chunk.get().digest());
        }
    }

    /** Receives the oldest chunk that was asked for; answers false if there is none. */
    private boolean receive(ContentClient host, ChunkQueue.Visit visit, ChunkBatch batch) throws IOException {
        Chunk chunk = asked.peek();
        if (chunk == null) {
            return false;
        }
        filled = 0;
        boolean complete = host.take((in, length) -> {
            if (filled + length > chunk.length()) {
                throw wrong(chunk);
            }
            in.readFully(buffer, filled, length);
            filled += length;
        });
        ahead -= chunk.length();
        if (complete) {
            store(chunk, batch);
            asked.remove();
            queue.done(chunk);
        } else {
            asked.remove();
            visit.lacks(chunk);
        }
        return true;
    }

    private static ContentSources.WrongBytesException wrong(Chunk chunk) {
        return new ContentSources.WrongBytesException("wrong bytes instead of " + chunk.digest());
    }

    private void store(Chunk chunk, ChunkBatch batch) throws IOException {
        if (filled != chunk.length() || !Sha256.digest(buffer, 0, filled).equals(chunk.digest())) {
            throw wrong(chunk);
        }
        try {
            store.chunks().put(chunk, buffer, batch);
            unforced += chunk.length();
            if (unforced >= MAX_UNFORCED) {
                force(batch);
            }
        } catch (IOException e) {
            throw new ContentSources.DiskException(e);
        }
    }

    /** Waits until all stored chunks are on the disk. The manifest keeps them from the garbage collector. */
    private void force(ChunkBatch batch) throws IOException {
        int count = batch.chunks().size();
        batch.force(count);
        batch.forget(count);
        unforced = 0;
    }
}
