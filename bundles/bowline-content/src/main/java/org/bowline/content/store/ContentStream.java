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
 * Reads a content's chunks as one stream, each checked before any of its bytes is given. Holds one chunk file open, and
 * none in memory: hundreds may read at once.
 */
final class ContentStream extends BulkInputStream {
    private final ChunkFiles files;
    private final ChunkVerifier checks;
    private final ChunkList chunks;
    private InputStream current = InputStream.nullInputStream();
    private long unread; // bytes of the current chunk

    ContentStream(ChunkFiles files, ChunkVerifier checks, ChunkList chunks, long offset) throws IOException {
        this.files = files;
        this.checks = checks;
        this.chunks = chunks;
        seek(offset);
    }

    /** Goes to so many bytes behind the current chunk; answers by how many the content is too short for that. */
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

    /** Does not read the chunks in between. */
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
        current.close(); // it fails from then on: nobody reads past what is damaged
        boolean right = false;
        try (InputStream file = file(chunk)) {
            right = Digests.digest(file).equals(chunk.digest());
        } finally {
            if (!right) {
                checks.chunk(chunk.digest());
            }
        }
        if (!right) {
            throw new IOException("the disk has damaged " + chunk.digest());
        }
        current = file(chunk);
        unread = chunk.length();
    }

    private InputStream file(Chunk chunk) throws IOException {
        Optional<InputStream> found = files.open(chunk.digest());
        if (found.isEmpty()) {
            checks.alarm();
            throw new FileNotFoundException("no " + chunk.digest());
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
