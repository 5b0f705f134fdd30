package org.bowline.content.store;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.bowline.base.io.BulkInputStream;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;

/**
 * Reads the chunks of a content item as one stream, verifying each chunk before returning any of its bytes. Because
 * there may be hundreds of concurrent readers, each keeps only one file open and holds no chunks in memory.
 */
final class ContentStream extends BulkInputStream {
    private final ChunkFiles files;
    private final ChunkVerifier verifier;
    private final ChunkList chunks;
    private InputStream current = InputStream.nullInputStream();
    private long unread; // bytes of the current chunk

    ContentStream(ChunkFiles files, ChunkVerifier verifier, ChunkList chunks, long offset) throws IOException {
        this.files = files;
        this.verifier = verifier;
        this.chunks = chunks;
        seek(offset);
    }

    /**
     * Seeks to an offset beyond the current chunk. Returns how far the offset lies past the end of the content, in
     * bytes.
     */
    private long seek(long offset) throws IOException {
        long left = offset;
        Optional<Chunk> chunk = chunks.next();
        while (chunk.isPresent() && left >= chunk.get().length()) {
            left -= chunk.get().length();
            chunk = chunks.next();
        }
        if (chunk.isEmpty()) {
            current.skipNBytes(unread);
            unread = 0;
            return left;
        }
        open(chunk.get());
        current.skipNBytes(left);
        unread -= left;
        return 0;
    }

    /** Skips without reading the intermediate chunks. */
    @Override
    public long skip(long count) throws IOException {
        if (count > unread) {
            return count - seek(count - unread);
        }
        long skipped = Math.max(0, count);
        current.skipNBytes(skipped);
        unread -= skipped;
        return skipped;
    }

    private void open(Chunk chunk) throws IOException {
        current.close();
        current = InputStream.nullInputStream();
        current.close(); // makes further reads fail, so that a corrupt chunk cannot be skipped
        boolean intact = false;
        try (InputStream file = file(chunk)) {
            intact = Digests.digest(file).equals(chunk.digest());
        } finally {
            if (!intact) {
                verifier.chunk(chunk.digest());
            }
        }
        if (!intact) {
            throw new IOException("Chunk " + chunk.digest() + " is corrupt on disk");
        }
        current = file(chunk);
        unread = chunk.length();
    }

    private InputStream file(Chunk chunk) throws IOException {
        Optional<InputStream> found = files.open(chunk.digest());
        if (found.isEmpty()) {
            verifier.alarm();
            throw new FileNotFoundException("Chunk " + chunk.digest() + " is missing from the store");
        }
        return found.get();
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        if (len == 0) {
            return 0;
        }
        while (true) {
            int n = current.read(into, off, len);
            if (n >= 0) {
                unread -= n;
                return n;
            }
            Optional<Chunk> chunk = chunks.next();
            if (chunk.isEmpty()) {
                return -1;
            }
            open(chunk.get());
        }
    }

    @Override
    public void close() throws IOException {
        current.close();
        chunks.close();
    }
}
