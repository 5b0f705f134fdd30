package org.bowline.content.wire;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.store.ArrivingChunk;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compresses chunks for the wire, and restores them; see {@link ChunkEncoding}. Safe for use by any thread. Calls wait
 * for the disk if there are bases, and for each other, because a dictionary takes up to 12 MiB of heap while it is
 * read.
 */
public final class ChunkCompression {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCompression.class);
    private static final int LEVEL = 1; // faster than 1 Gbit/s on one core
    private static final int DIFFERENCE_LEVEL = 3;
    private static final int DIFFERENCE_HASH_LOG = 20; // with less, Zstandard looks only at the end of the dictionary
    private static final int DIFFERENCE_WINDOW_LOG = 23; // all bases and the chunk
    private static final Object DICTIONARY_LOCK = new Object();

    /** Loads the native library at its first use. */
    private static final class Library {
        static final boolean LOADED = load();

        private static boolean load() {
            try {
                Native.load();
                return true;
            } catch (LinkageError e) {
                LOG.warn("Zstandard does not run on this host, so content travels to and from it uncompressed", e);
                return false;
            }
        }
    }

    private ChunkCompression() {}

    /** The best encoding that this host can read, given these bases. */
    public static ChunkEncoding best(List<Digest> bases) {
        return Library.LOADED ? new ChunkEncoding(true, bases) : ChunkEncoding.RAW;
    }

    /** Encodes a chunk; empty if this host cannot, or lacks a base. */
    static Optional<byte[]> compress(byte[] chunk, ChunkEncoding encoding, DiskContentStore store) throws IOException {
        if (!Library.LOADED) {
            return Optional.empty();
        }
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            if (encoding.bases().isEmpty()) {
                return Optional.of(zstd.setLevel(LEVEL).compress(chunk));
            }
            zstd.setLevel(DIFFERENCE_LEVEL).setHashLog(DIFFERENCE_HASH_LOG).setWindowLog(DIFFERENCE_WINDOW_LOG);
            synchronized (DICTIONARY_LOCK) {
                return dictionary(encoding.bases(), store)
                        .map(bases -> zstd.loadDict(bases).compress(chunk));
            }
        }
    }

    /**
     * The bytes of a chunk that has arrived; they are not verified yet. Empty if they cannot be decoded or have another
     * length.
     *
     * @throws IOException if this host has lost one of the bases
     */
    public static Optional<byte[]> restore(ArrivingChunk arrived, DiskContentStore store) throws IOException {
        ChunkEncoding encoding = arrived.encoding();
        if (!encoding.compressed()) {
            return Optional.of(arrived.bytes()).filter(bytes -> bytes.length == arrived.filled());
        }
        try (ZstdDecompressCtx zstd = new ZstdDecompressCtx()) {
            if (!encoding.bases().isEmpty()) {
                synchronized (DICTIONARY_LOCK) {
                    zstd.loadDict(dictionary(encoding.bases(), store)
                            .orElseThrow(() -> new FileNotFoundException("one of " + encoding.bases() + " is lost")));
                }
            }
            byte[] bytes = new byte[arrived.chunk().length()];
            int length = zstd.decompressByteArray(bytes, 0, bytes.length, arrived.bytes(), 0, arrived.filled());
            return length == bytes.length ? Optional.of(bytes) : Optional.empty();
        } catch (ZstdException e) {
            LOG.debug("{} cannot be decompressed", arrived.chunk().digest(), e);
            return Optional.empty();
        }
    }

    /** A zero and the bases in their order. Without the zero, content could pass for a trained dictionary. */
    private static Optional<byte[]> dictionary(List<Digest> bases, DiskContentStore store) throws IOException {
        List<byte[]> parts = new ArrayList<>(List.of(new byte[1]));
        for (Digest base : bases) {
            Optional<byte[]> bytes = store.readChunk(base);
            if (bytes.isEmpty()) {
                return Optional.empty();
            }
            parts.add(bytes.get());
        }
        ByteBuffer all =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(all::put);
        return Optional.of(all.array());
    }
}
