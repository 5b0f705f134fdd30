package org.bowline.content.wire;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.store.DiskContentStore;

/**
 * Chooses the encodings of the chunks on one channel. Most content is compressed already, and most new parts of an
 * update resemble nothing. So an encoding that has not helped several times in a row is tried only now and then. One
 * thread.
 */
final class ChunkEncoder {
    private static final int TRIES = 8; // after so many failures in a row, one chunk in so many is tried
    private static final double MAX_COMPRESSED = 0.97; // of the chunk's length
    private static final double MAX_DIFFERENCE = 0.8; // of what it takes without bases; less is not worth the CPU

    /** A chunk as it is sent. */
    record Encoded(byte[] bytes, ChunkEncoding encoding) {}

    private final DiskContentStore store;
    private int sinceCompressed; // chunks
    private int sinceDifference;
    private Optional<Digest> firstBase = Optional.empty(); // the same for all chunks of one changed part
    private Optional<Digest> secondBase = Optional.empty(); // of the first chunks of that part

    ChunkEncoder(DiskContentStore store) {
        this.store = store;
    }

    /** The next chunk is asked for; answers what is worth trying with it. */
    ChunkEncoding next(ChunkEncoding readable) {
        if (beginsPart(readable.bases())) {
            sinceDifference = 0;
        }
        if (!readable.bases().isEmpty() && isDifferenceDue(sinceDifference++)) {
            return readable;
        }
        return readable.compressed() && isDue(sinceCompressed++) ? ChunkEncoding.COMPRESSED : ChunkEncoding.RAW;
    }

    /** A channel outlives a content, and the next content may have the same bases: they then begin anew. */
    private boolean beginsPart(List<Digest> bases) {
        Optional<Digest> first = bases.stream().findFirst();
        Optional<Digest> second = bases.stream().skip(1).findFirst();
        boolean other = !first.equals(firstBase);
        firstBase = first;
        if (other || secondBase.isEmpty()) {
            secondBase = second;
        }
        return other || second.isPresent() && second.equals(secondBase);
    }

    private static boolean isDue(int failures) {
        return failures < TRIES || failures % TRIES == 0;
    }

    /** A difference takes milliseconds, and the bases may be those of another content: the tries get rarer. */
    private static boolean isDifferenceDue(int failures) {
        return isDue(failures) && failures % Math.max(1, Integer.highestOneBit(failures) / TRIES) == 0;
    }

    /** The shortest form of the chunk; waits for the disk if there are bases. */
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
