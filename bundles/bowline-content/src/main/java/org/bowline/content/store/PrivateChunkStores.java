package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.base.thread.ThreadPools;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.osgi.service.component.annotations.Component;

/** Opens {@link ChunkPacks} for other modules. Each store owns a thread {@code bowline-chunks-flush}. */
@Component
public final class PrivateChunkStores implements ChunkStore.Factory {
    private static final long MAX_CHUNKS = Runtime.getRuntime().maxMemory() / 96; // a fifth of the heap

    @Override
    public ChunkStore open(Path directory, LongSupplier quota) throws IOException {
        StoreCapacity capacity = new StoreCapacity(Files.createDirectories(directory), quota);
        ExecutorService flusher = ThreadPools.queued("bowline-chunks-flush", 1);
        ChunkPacks packs = new ChunkPacks(directory, capacity, new SweepLock(), flusher, () -> {});
        Compactor compactor = new Compactor(packs, capacity);
        capacity.onFull(compactor::requestSpace);
        return new Store(packs, capacity, compactor, flusher);
    }

    private record Store(ChunkPacks packs, StoreCapacity capacity, Compactor compactor, ExecutorService flusher)
            implements ChunkStore {
        @Override
        public boolean has(Digest digest) {
            return packs.exists(digest);
        }

        @Override
        public Digest put(byte[] bytes) throws IOException {
            Digest digest = Digests.digest(bytes, 0, bytes.length);
            if (!has(digest)) {
                packs.add(new Chunk(digest, bytes.length), bytes, MAX_CHUNKS);
            }
            return digest;
        }

        @Override
        public Optional<byte[]> read(Digest digest) throws IOException {
            return packs.read(digest);
        }

        @Override
        public void flush() throws IOException {
            packs.requireOpen();
            packs.flush();
        }

        @Override
        public synchronized void verify() throws IOException {
            for (Pack pack : packs.index().packs()) {
                packs.requireOpen();
                packs.finish(pack);
                packs.verify(pack);
            }
        }

        @Override
        public long lost() {
            return packs.lost();
        }

        @Override
        public void retain(Roots roots) throws IOException {
            packs.index().unmarkAll();
            roots.forEach(digest -> packs.index().find(Digests.bytes(digest), true));
            packs.index().removeUnmarked();
        }

        @Override
        public synchronized void compact() throws IOException {
            compactor.compact();
        }

        @Override
        public ContentStore.Space space() throws IOException {
            return capacity.space();
        }

        @Override
        public void close() throws IOException {
            try {
                packs.close();
            } finally {
                flusher.shutdown();
            }
        }
    }
}
