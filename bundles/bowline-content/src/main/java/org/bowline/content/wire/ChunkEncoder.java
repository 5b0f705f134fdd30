package org.bowline.content.wire;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.store.DiskContentStore;

/**
 * Chooses the encoding for each chunk on one channel. Most content is already compressed, and most new parts of an
 * update do not resemble any earlier data. An encoding that fails to help several times in a row is therefore tried
 * only occasionally. Not thread-safe.
 */
final class ChunkEncoder {
    private static final int TRIES = 8; // after this many consecutive failures, try only every nth chunk
    private static final double MAX_COMPRESSED = 0.97; // fraction of the chunk's length
    private static final double MAX_DIFFERENCE = 0.8; // fraction of the size without bases; smaller gains waste CPU

    /** A chunk in its wire encoding. */
    record Encoded(byte[] bytes, ChunkEncoding encoding) {}

    private final DiskContentStore store;
    private int sinceCompressed; // chunks
    private int sinceDifference;
    private Optional<Digest> firstBase = Optional.empty(); // the same for all chunks of one changed region
    private Optional<Digest> secondBase = Optional.empty(); // the second base at the start of that region

    ChunkEncoder(DiskContentStore store) {
        this.store = store;
    }

    /** Returns the encoding that is worth trying for the next requested chunk. */
    ChunkEncoding next(ChunkEncoding readable) {
        if (beginsPart(readable.bases())) {
            sinceDifference = 0;
        }
        if (!readable.bases().isEmpty() && isDifferenceDue(sinceDifference++)) {
            return readable;
        }
        return readable.compressed() && isDue(sinceCompressed++) ? ChunkEncoding.COMPRESSED : ChunkEncoding.RAW;
    }

    /**
     * Returns whether these bases mark the start of a new changed region. Channels are reused, so the next item may
     * start over with the same bases.
     */
    private boolean beginsPart(List<Digest> bases) {
        Optional<Digest> first = bases.stream().findFirst();
        Optional<Digest> second = bases.stream().skip(1).findFirst();
        boolean other = !first.equals(firstBase);
        firstBase = first;
        if (other || secondBase.isEmpty()) {
            secondBase = second;
        }
        return other || (second.isPresent() && second.equals(secondBase));
    }

    private static boolean isDue(int failures) {
        return failures < TRIES || failures % TRIES == 0;
    }

    /** Backs off progressively, because computing a delta takes milliseconds and the bases may be unrelated. */
    private static boolean isDifferenceDue(int failures) {
        return isDue(failures) && failures % Math.max(1, Integer.highestOneBit(failures) / TRIES) == 0;
    }

    /** Returns the smallest encoding of the chunk. Blocks on disk I/O if there are base chunks. */
    Encoded encode(byte[] chunk, ChunkEncoding tried) throws IOException {
        Encoded best = new Encoded(chunk, ChunkEncoding.RAW);
        Optional<byte[]> compressed = ChunkCompression.compress(chunk, ChunkEncoding.COMPRESSED, store);
        if (compressed.isPresent() && compressed.get().length <= chunk.length * MAX_COMPRESSED) {
            best = new Encoded(compressed.get(), ChunkEncoding.COMPRESSED);
            sinceCompressed = 0;
        }
        Optional<byte[]> difference =
                tried.bases().isEmpty() ? Optional.empty() : ChunkCompression.compress(chunk, tried, store);
        if (difference.isEmpty() || difference.get().length >= best.bytes().length) {
            return best;
        }
        if (difference.get().length <= best.bytes().length * MAX_DIFFERENCE) {
            sinceDifference = 0;
        }
        return new Encoded(difference.get(), tried);
    }
}
