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
 * Finds the chunks that stood in the place of a missing one in an earlier version of a content, so that only the
 * difference has to travel. Names do not matter: the earlier version is the content that has the last chunk which was
 * not missing. Until there is such a chunk, it is the content with the nearest size. It is told all chunks of the new
 * content in their order. One thread at a time; calls wait for the disk.
 */
final class EarlierVersion {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierVersion.class);
    private static final int MAX_SEARCHES = 8; // each reads all manifests
    private static final int WINDOW = 16_384; // chunks of the earlier version in memory: 4 GiB in 2 MiB of heap
    private static final int MARGIN = 128 << 10; // bytes that an insertion or a deletion may shift the rest by
    private static final double MAX_SIZE_CHANGE = 0.25; // of the new size, for a version that is found by its size

    private final DiskContentStore store;
    private final long size;
    private List<Chunk> chunks = List.of(); // of the earlier version
    private int searches;
    private boolean guessed;
    private @Nullable Chunk lastPresent; // null once a missing chunk has followed it
    private int gap; // index in chunks behind the last chunk that both versions are known to have
    private long offset; // bytes of the new content since that chunk

    /** @param size bytes of the new content */
    EarlierVersion(DiskContentStore store, long size) {
        this.store = store;
        this.size = size;
    }

    /** The next chunk of the new content is here already. */
    void present(Chunk chunk) {
        lastPresent = chunk;
        offset += chunk.length();
    }

    /** The next chunk of the new content is missing. */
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
     * The chunks at the same distance from the gap's beginning, and the first one of the gap in case of an insertion.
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

    /** The index behind that chunk in the earlier version; -1 if no content has it. */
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

    /** The newest content first, so that all hosts find the same one and can pass on what they receive. */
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
                searches -= found.size() == WINDOW ? 1 : 0; // a large content needs a search for each window
                return true;
            }
        }
        return false;
    }

    /** The first such chunk and those behind it; empty if the content has none. */
    private List<Chunk> readFrom(Predicate<Chunk> first, CatalogItem item) {
        List<Chunk> found = new ArrayList<>();
        try (ChunkList list = store.manifests().open(item.manifest()).chunks()) {
            for (var next = list.next(); next.isPresent() && found.size() < WINDOW; next = list.next()) {
                if (!found.isEmpty() || first.test(next.get())) {
                    found.add(next.get());
                }
            }
        } catch (IOException e) {
            LOG.debug("The manifest of {} cannot be read; it may have been retired just now", item.name(), e);
        }
        return found;
    }
}
