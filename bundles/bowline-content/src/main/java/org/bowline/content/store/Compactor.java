package org.bowline.content.store;

import java.io.IOException;
import java.util.ArrayList;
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
        List<Usage> packs = measure();
        boolean lowOnSpace = spaceNeeded.getAndSet(false)
                || packs.stream().mapToLong(Usage::unused).sum()
                        > capacity.space().free();
        exhaustedAt = lowOnSpace ? chunks.lost() : -1;
        List<Usage> candidates = packs.stream()
                .filter(usage -> usage.unused() * MAX_COPIED >= usage.live() || (lowOnSpace && usage.unused() > 0))
                .filter(usage -> !usage.pack().isUnreadable())
                .sorted(Comparator.comparingLong(Usage::live))
                .toList();
        for (Usage usage : candidates) {
            chunks.finish(usage.pack()); // otherwise chunks could be copied into a pack that is compacted next
        }
        long freed = 0;
        for (Usage usage : candidates) {
            if (usage.live() > 0 && usage.live() + MARGIN > capacity.usable()) {
                LOG.warn(
                        "Cannot free more space in the content store until the disk has {} free",
                        ByteSizes.text(usage.live() + MARGIN));
                break;
            }
            if (!moving.writeLock().tryLock()) {
                postponed = true;
                break;
            }
            try {
                compact(usage.pack());
                freed += usage.unused();
            } finally {
                moving.writeLock().unlock();
            }
        }
        return freed;
    }

    /** The bytes of a pack that are still referenced, and those that are not. */
    private record Usage(Pack pack, long live, long unused) {}

    /** Reads the sizes first, so that a chunk that is appended concurrently does not count as unused. */
    private List<Usage> measure() {
        Map<Pack, Long> sizes = new HashMap<>();
        chunks.index().packs().forEach(pack -> sizes.put(pack, pack.bytes().get()));
        List<Usage> packs = new ArrayList<>();
        chunks.index().liveBytes().forEach((pack, live) -> {
            Long size = sizes.get(pack);
            if (size != null) {
                packs.add(new Usage(pack, live, size - live));
            }
        });
        return packs;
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
