package org.bowline.content.store;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of unused chunks, by copying the other chunks of their pack and then deleting it. The copies are
 * flushed first, so a crash leaves at worst a duplicate. Packs with the least to copy go first, so that each step makes
 * space for the next on a nearly full disk. Only one thread may compact at a time.
 */
final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final int MARGIN = 2 << 20; // bytes of the disk that copying must leave free
    private static final int MAX_COPIED = 9; // bytes per byte freed; at most a tenth of a pack stays unused

    /** Receives a chunk and its data. */
    interface Visitor {
        void visit(Chunk chunk, byte[] bytes) throws IOException;
    }

    private final ChunkPacks chunks;
    private final StoreCapacity capacity;
    private final ReadWriteLock moving = new ReentrantReadWriteLock();
    private final AtomicBoolean spaceNeeded = new AtomicBoolean();
    private volatile long exhaustedAt = -1; // the number of lost chunks when all unused space was last freed, or -1
    private volatile boolean postponed;

    Compactor(ChunkPacks chunks, StoreCapacity capacity) {
        this.chunks = chunks;
        this.capacity = capacity;
    }

    /** Makes the next compaction free all unused space. Returns false if the last one already tried that. */
    boolean requestSpace() {
        boolean worthwhile = exhaustedAt != chunks.lost();
        spaceNeeded.compareAndSet(false, worthwhile);
        return worthwhile;
    }

    /** Returns whether the last compaction stopped early because {@link #forEachChunk} was running. */
    boolean isPostponed() {
        return postponed;
    }

    /** Returns the number of bytes freed. */
    long compact() throws IOException {
        postponed = false;
        Map<Pack, Long> unused = new HashMap<>();
        chunks.index().packs().forEach(pack -> unused.put(pack, pack.bytes().get()));
        Map<Pack, Long> live = chunks.index().liveBytes();
        unused.replaceAll((pack, bytes) -> bytes - live.get(pack));
        boolean lowOnSpace = spaceNeeded.getAndSet(false)
                || unused.values().stream().mapToLong(Long::longValue).sum()
                        > capacity.space().free();
        exhaustedAt = lowOnSpace ? chunks.lost() : -1;
        List<Pack> candidates = unused.keySet().stream()
                .filter(pack -> unused.get(pack) * MAX_COPIED >= live.get(pack) || lowOnSpace && unused.get(pack) > 0)
                .filter(pack -> !pack.isUnreadable())
                .sorted(Comparator.comparing(live::get))
                .toList();
        for (Pack pack : candidates) {
            chunks.finish(pack); // otherwise chunks could be copied into a pack that is compacted next
        }
        long freed = 0;
        for (Pack pack : candidates) {
            if (live.get(pack) > 0 && live.get(pack) + MARGIN > capacity.usable()) {
                LOG.warn(
                        "Cannot free more space in the content store until the disk has {} free",
                        ByteSizes.text(live.get(pack) + MARGIN));
                break;
            }
            if (!moving.writeLock().tryLock()) {
                postponed = true;
                break;
            }
            try {
                compact(pack);
                freed += unused.get(pack);
            } finally {
                moving.writeLock().unlock();
            }
        }
        return freed;
    }

    private void compact(Pack pack) throws IOException {
        List<Pack.Entry> moved = liveEntries(pack);
        try {
            read(moved, chunks::move);
            chunks.flush();
        } finally {
            // A failed flush removes the copies. Use the originals again, unless they are corrupt.
            for (Pack.Entry entry : moved) {
                if (chunks.index().find(entry.hash(), false).isEmpty()) {
                    chunks.index().put(entry);
                    chunks.read(Digests.from(entry.hash()));
                }
            }
        }
        if (!pack.isUnreadable() && moved.stream().noneMatch(chunks.index()::isLive)) {
            chunks.delete(pack);
        }
    }

    /**
     * Visits each chunk once, in the order on disk, and throws if any was corrupt. No space is freed in the meantime.
     */
    void forEachChunk(Visitor visitor) throws IOException {
        moving.readLock().lock();
        try {
            long lost = chunks.lost();
            List<Pack> packs = chunks.index().packs();
            for (Pack pack : packs) {
                chunks.finish(pack);
            }
            for (Pack pack : packs) {
                read(liveEntries(pack), visitor);
            }
            chunks.requireOpen(); // the next instance of the store may have moved chunks
            if (chunks.lost() != lost) {
                throw new IOException("Some content was found to be corrupt. Try again when this host is Synced");
            }
        } finally {
            moving.readLock().unlock();
        }
    }

    private List<Pack.Entry> liveEntries(Pack pack) throws IOException {
        return chunks.discardIfInaccessible(pack)
                ? List.of()
                : pack.entries().stream().filter(chunks.index()::isLive).toList();
    }

    private void read(List<Pack.Entry> entries, Visitor visitor) throws IOException {
        for (Pack.Entry entry : entries) {
            Digest digest = Digests.from(entry.hash());
            Optional<byte[]> bytes = chunks.read(digest);
            if (bytes.isPresent()) {
                visitor.visit(new Chunk(digest, bytes.get().length), bytes.get());
            }
        }
    }
}
