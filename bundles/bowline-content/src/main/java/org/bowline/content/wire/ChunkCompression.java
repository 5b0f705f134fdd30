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
 * Compresses and decompresses chunks for the wire; see {@link ChunkEncoding}. Thread-safe. Calls with base chunks block
 * on disk I/O and are serialised, because loading a dictionary takes up to 12 MiB of heap.
 */
public final class ChunkCompression {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCompression.class);
    private static final int LEVEL = 1; // faster than 1 Gbit/s on one core
    private static final int DIFFERENCE_LEVEL = 3;
    private static final int DIFFERENCE_HASH_LOG = 20; // lower values use only the end of the dictionary
    private static final int DIFFERENCE_WINDOW_LOG = 23; // covers all base chunks and the chunk itself
    private static final Object DICTIONARY_LOCK = new Object();

    /** Loads the native library on first use. */
    private static final class Library {
        static final boolean LOADED = load();

        private static boolean load() {
            try {
                Native.load();
                return true;
            } catch (LinkageError e) {
                LOG.warn("Cannot load Zstandard; this host will send and receive content uncompressed", e);
                return false;
            }
        }
    }

    private ChunkCompression() {}

    /** Returns the best encoding that this host can decode with these base chunks. */
    public static ChunkEncoding best(List<Digest> bases) {
        return Library.LOADED ? new ChunkEncoding(true, bases) : ChunkEncoding.RAW;
    }

    /** Encodes a chunk. Returns empty if Zstandard is unavailable or a base chunk is missing. */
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
     * Decodes a received chunk without verifying its digest, and returns a buffer that starts with its data. Returns
     * empty if it cannot be decoded or has the wrong length.
     *
     * @throws IOException if one of the base chunks is missing on this host
     */
    public static Optional<byte[]> restore(ArrivingChunk arrived, DiskContentStore store) throws IOException {
        ChunkEncoding encoding = arrived.encoding();
        if (!encoding.compressed()) {
            return Optional.of(arrived.bytes())
                    .filter(bytes -> arrived.filled() == arrived.chunk().length());
        }
        try (ZstdDecompressCtx zstd = new ZstdDecompressCtx()) {
            if (!encoding.bases().isEmpty()) {
                synchronized (DICTIONARY_LOCK) {
                    zstd.loadDict(dictionary(encoding.bases(), store)
                            .orElseThrow(() ->
                                    new FileNotFoundException("A base chunk is missing: one of " + encoding.bases())));
                }
            }
            byte[] bytes = new byte[arrived.chunk().length()];
            int length = zstd.decompressByteArray(bytes, 0, bytes.length, arrived.bytes(), 0, arrived.filled());
            return length == bytes.length ? Optional.of(bytes) : Optional.empty();
        } catch (ZstdException e) {
            LOG.debug("Cannot decompress chunk {}", arrived.chunk().digest(), e);
            return Optional.empty();
        }
    }

    /**
     * Concatenates a zero byte and the base chunks. Without the zero byte, content could be mistaken for a trained
     * dictionary.
     */
    private static Optional<byte[]> dictionary(List<Digest> bases, DiskContentStore store) throws IOException {
        List<byte[]> parts = new ArrayList<>(List.of(new byte[1]));
        for (Digest base : bases) {
            Optional<byte[]> bytes = store.chunks().read(base);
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
