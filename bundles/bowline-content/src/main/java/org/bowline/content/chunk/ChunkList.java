package org.bowline.content.chunk;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the chunks of a manifest or an upload sequentially. Not thread-safe.
 *
 * <p>Manifests come from other hosts. If the chunk sizes contradict the header, reading fails with
 * {@link MalformedException}, so that no host can make others fetch and store millions of tiny chunks.
 */
public final class ChunkList implements Closeable {
    private static final int BUFFER = 4 << 10; // bytes; hundreds of lists may be open at once

    private final DataInputStream in;
    private final int minLength; // bytes
    private final int maxLength;
    private final boolean local;
    private long left;
    private long shortLeft; // number of undersized chunks still allowed, excluding the last chunk

    /** @param local whether this host wrote the list; if so, it may end in garbage after a power failure */
    private ChunkList(DataInputStream in, int minLength, int maxLength, boolean local, long left, long shortLeft) {
        this.local = local;
        this.in = in;
        this.minLength = minLength;
        this.maxLength = maxLength;
        this.left = left;
        this.shortLeft = shortLeft;
    }

    /** An open manifest: its header, and a reader for its chunks. */
    public record Opened(Manifest manifest, ChunkList chunks) implements Closeable {
        @Override
        public void close() throws IOException {
            chunks.close();
        }
    }

    /** Opens a manifest. Closing the result closes the stream. */
    public static Opened manifest(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream, BUFFER));
        try {
            Manifest manifest = Manifest.read(in);
            ChunkingParameters chunking = manifest.chunking();
            long shortChunks = chunking.maxShortChunks(manifest.size()) - 1;
            return new Opened(
                    manifest, new ChunkList(in, chunking.min(), chunking.max(), false, manifest.chunks(), shortChunks));
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /**
     * Opens a list without a header. A missing file is treated as an empty list. Reading stops at the first invalid
     * entry.
     */
    public static ChunkList headerless(Path file) throws IOException {
        try {
            long chunks = Files.size(file) / Chunk.ENCODED;
            return headerless(new BufferedInputStream(Files.newInputStream(file), BUFFER), chunks);
        } catch (NoSuchFileException e) {
            return headerless(InputStream.nullInputStream(), 0);
        }
    }

    /** Opens an in-memory list without a header. */
    public static ChunkList headerless(byte[] entries) {
        return headerless(new ByteArrayInputStream(entries), entries.length / Chunk.ENCODED);
    }

    private static ChunkList headerless(InputStream stream, long chunks) {
        return new ChunkList(new DataInputStream(stream), 1, ChunkingParameters.MAX_CHUNK, true, chunks, 0);
    }

    /** Returns the next chunk, or empty at the end of the list. */
    public Optional<Chunk> next() throws IOException {
        if (left == 0) {
            return Optional.empty();
        }
        left--;
        byte[] hash = new byte[Digests.LENGTH];
        int length;
        try {
            in.readFully(hash);
            length = in.readInt();
        } catch (EOFException e) {
            throw new MalformedException("The chunk list is truncated", e);
        }
        boolean valid = length >= 1 && length <= maxLength && (left == 0 || length >= minLength || shortLeft-- > 0);
        if (!valid && local) {
            left = 0;
            return Optional.empty();
        }
        if (!valid) {
            throw new MalformedException("The chunk list contains an invalid chunk length: " + length + " bytes");
        }
        return Optional.of(new Chunk(Digests.from(hash), length));
    }

    /** Returns the number of unread chunks. */
    public long left() {
        return left;
    }

    /** A callback that receives each chunk. */
    public interface Visitor {
        void visit(Chunk chunk) throws IOException;
    }

    /** Passes each remaining chunk to the visitor, and then closes the list. */
    public void forEach(Visitor visitor) throws IOException {
        try (in) {
            for (var chunk = next(); chunk.isPresent(); chunk = next()) {
                visitor.visit(chunk.get());
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
