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
 * Reads the chunks of a manifest or of an upload one after another. One thread.
 *
 * <p>Manifests come from other hosts. If the chunks of one are not cut as its head says, it is refused with
 * {@link MalformedException}, so that no host can make others fetch and store millions of tiny chunks.
 */
public final class ChunkList implements Closeable {
    private static final int BUFFER = 4 << 10; // bytes; hundreds of lists may be open at once

    private final DataInputStream in;
    private final int shortest; // bytes
    private final int longest;
    private final boolean own;
    private long left;
    private long shortLeft; // how many more chunks may be shorter, besides the last

    /** @param own whether this host wrote it, and a power cut may have left anything at its end */
    private ChunkList(DataInputStream in, int shortest, int longest, boolean own, long left, long shortLeft) {
        this.own = own;
        this.in = in;
        this.shortest = shortest;
        this.longest = longest;
        this.left = left;
        this.shortLeft = shortLeft;
    }

    /** A manifest behind its opened head. */
    public record Opened(Manifest manifest, ChunkList chunks) implements Closeable {
        @Override
        public void close() throws IOException {
            chunks.close();
        }
    }

    /** Opens a manifest; closing closes the stream. */
    public static Opened manifest(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream, BUFFER));
        try {
            Manifest manifest = Manifest.read(in);
            ChunkingParameters cutting = manifest.cutting();
            long shortChunks = cutting.maxShortChunks(manifest.size()) - 1;
            return new Opened(
                    manifest, new ChunkList(in, cutting.min(), cutting.max(), false, manifest.chunks(), shortChunks));
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Opens a bare list; no file is an empty list, and it ends before what can be no chunk. */
    public static ChunkList bare(Path file) throws IOException {
        try {
            long chunks = Files.size(file) / Chunk.ENCODED;
            return bare(new BufferedInputStream(Files.newInputStream(file), BUFFER), chunks);
        } catch (NoSuchFileException e) {
            return bare(InputStream.nullInputStream(), 0);
        }
    }

    /** The same for a list in memory. */
    public static ChunkList bare(byte[] entries) {
        return bare(new ByteArrayInputStream(entries), entries.length / Chunk.ENCODED);
    }

    private static ChunkList bare(InputStream stream, long chunks) {
        return new ChunkList(new DataInputStream(stream), 1, ChunkingParameters.MAX_CHUNK, true, chunks, 0);
    }

    /** The next chunk; empty at the end. */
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
            throw new MalformedException("list that ends early", e);
        }
        boolean possible = length >= 1 && length <= longest && (left == 0 || length >= shortest || shortLeft-- > 0);
        if (!possible && own) {
            left = 0;
            return Optional.empty();
        }
        if (!possible) {
            throw new MalformedException("list with a chunk of " + length + " bytes");
        }
        return Optional.of(new Chunk(Digests.named(hash), length));
    }

    /** How many chunks are still to be read. */
    public long left() {
        return left;
    }

    /** Is called for each chunk. */
    public interface Visitor {
        void visit(Chunk chunk) throws IOException;
    }

    /** Reads the list to its end, and closes it. */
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
