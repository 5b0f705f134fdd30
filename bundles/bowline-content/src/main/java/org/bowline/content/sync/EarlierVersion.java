package org.bowline.content.sync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the chunks of an earlier version that correspond to a missing chunk, so that only the delta has to be
 * transferred. Names play no part in choosing the earlier version: it is whichever item contains the last chunk found
 * to be present. Until such a chunk is found, the item closest in size is used. The caller passes in all chunks of the
 * new item in order. Not thread-safe; calls block on disk I/O.
 */
final class EarlierVersion {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierVersion.class);
    private static final int MAX_SEARCHES = 8; // each search reads all manifests
    private static final int WINDOW = 16_384; // chunks of the earlier version in memory: 4 GiB of data in 2 MiB of heap
    private static final int MARGIN = 128 << 10; // bytes by which an insertion or deletion may shift later data
    private static final double MAX_SIZE_CHANGE = 0.25; // fraction of the new size, when matching by size

    private final DiskContentStore store;
    private final long size;
    private List<Chunk> chunks = List.of(); // the chunks of the earlier version
    private int searches;
    private boolean guessed;
    private @Nullable Chunk lastPresent; // reset to null when a missing chunk is encountered
    private int gap; // the index just past the last chunk that both versions are known to share
    private long offset; // bytes of new content since the last shared chunk

    /** @param size the size of the new item in bytes */
    EarlierVersion(DiskContentStore store, long size) {
        this.store = store;
        this.size = size;
    }

    /** Records that the next chunk of the new item is already stored. */
    void present(Chunk chunk) {
        lastPresent = chunk;
        offset += chunk.length();
    }

    /** Records that the next chunk of the new item is missing, and returns it with its base chunks. */
    MissingChunk missing(Chunk chunk) {
        int behind = lastPresent == null ? -1 : after(lastPresent);
        lastPresent = null;
        if (behind >= 0) {
            gap = behind;
            offset = 0;
        } else if (chunks.isEmpty() && !guessed) {
            guessed = true;
            chunks = nearestInSize().map(item -> readFrom(first -> true, item)).orElse(List.of());
        }
        List<Digest> bases = bases(chunk.length());
        offset += chunk.length();
        return new MissingChunk(chunk, bases);
    }

    /**
     * Returns the chunks at the same offset from the start of the gap, plus the first chunk of the gap in case data was
     * inserted.
     */
    private List<Digest> bases(int length) {
        Set<Digest> bases = new LinkedHashSet<>();
        long at = 0;
        for (int i = gap;
                i < chunks.size() && at < offset + length + MARGIN;
                at += chunks.get(i++).length()) {
            if (i == gap || at + chunks.get(i).length() > offset - MARGIN) {
                bases.add(chunks.get(i).digest());
            }
        }
        return bases.stream().limit(ChunkEncoding.MAX_BASES).toList();
    }

    /** Returns the index just past the chunk in the earlier version, or -1 if no item contains the chunk. */
    private int after(Chunk chunk) {
        int found = chunks.subList(gap, chunks.size()).indexOf(chunk);
        found = found < 0 ? chunks.indexOf(chunk) : gap + found;
        return found >= 0 ? found + 1 : search(chunk) ? 1 : -1;
    }

    private Optional<CatalogItem> nearestInSize() {
        ToLongFunction<CatalogItem> change = item -> Math.abs(item.size() - size);
        return held().filter(item -> change.applyAsLong(item) < size * MAX_SIZE_CHANGE)
                .min(Comparator.comparingLong(change));
    }

    /**
     * Returns the local items, newest first, so that all hosts choose the same item and can forward the deltas they
     * receive.
     */
    private Stream<CatalogItem> held() {
        return store.refs().all().values().stream()
                .map(ContentReference::item)
                .filter(item -> item.size() > ChunkingParameters.PLAIN.average())
                .sorted(Comparator.comparing(CatalogItem::addedAt)
                        .reversed()
                        .thenComparing(item -> item.digest().value()));
    }

    private boolean search(Chunk chunk) {
        if (++searches > MAX_SEARCHES) {
            return false;
        }
        for (CatalogItem item : held().toList()) {
            List<Chunk> found = readFrom(chunk::equals, item);
            if (!found.isEmpty()) {
                chunks = found;
                searches -= found.size() == WINDOW ? 1 : 0; // a large item needs one search per window
                return true;
            }
        }
        return false;
    }

    /** Returns the first matching chunk and those that follow it, or an empty list if none matches. */
    private List<Chunk> readFrom(Predicate<Chunk> first, CatalogItem item) {
        List<Chunk> found = new ArrayList<>();
        try (ChunkList list = store.manifests().open(item.manifest()).chunks()) {
            for (var next = list.next(); next.isPresent() && found.size() < WINDOW; next = list.next()) {
                if (!found.isEmpty() || first.test(next.get())) {
                    found.add(next.get());
                }
            }
        } catch (IOException e) {
            LOG.debug("Cannot read the manifest of {}; the item may have just been retired", item.name(), e);
        }
        return found;
    }
}
